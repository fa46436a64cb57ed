package production

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	certutil "k8s.io/client-go/util/cert"
)

// certificates is a directory with a TLS certificate, laid out like a Secret that the kubelet mounts: the files are
// symbolic links into a subdirectory that is replaced atomically.
type certificates struct {
	folder  string
	version int
}

func newCertificates() *certificates {
	GinkgoHelper()
	c := &certificates{folder: GinkgoT().TempDir()}
	c.rotate()
	for _, name := range []string{"tls.crt", "tls.key"} {
		Expect(os.Symlink(filepath.Join("..data", name), filepath.Join(c.folder, name))).To(Succeed())
	}
	return c
}

// rotate replaces the certificate and its key, and returns the PEM bundle with which clients verify the new certificate.
func (c *certificates) rotate() (authority []byte) {
	GinkgoHelper()
	certificate, key, err := certutil.GenerateSelfSignedCertKey("localhost", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	Expect(err).NotTo(HaveOccurred())
	c.version++
	data := fmt.Sprintf("..%d", c.version)
	Expect(os.Mkdir(filepath.Join(c.folder, data), 0o700)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(c.folder, data, "tls.crt"), certificate, 0o600)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(c.folder, data, "tls.key"), key, 0o600)).To(Succeed())
	Expect(os.Symlink(data, filepath.Join(c.folder, "..new"))).To(Succeed())
	Expect(os.Rename(filepath.Join(c.folder, "..new"), filepath.Join(c.folder, "..data"))).To(Succeed())
	Expect(os.RemoveAll(filepath.Join(c.folder, fmt.Sprintf("..%d", c.version-1)))).To(Succeed())
	return certificate
}

// authority returns the PEM bundle with which clients verify the current certificate.
func (c *certificates) authority() []byte {
	GinkgoHelper()
	content, err := os.ReadFile(filepath.Join(c.folder, "tls.crt"))
	Expect(err).NotTo(HaveOccurred())
	return content
}

// servedCertificate returns the certificate that the server at address presents, or nil if the connection fails.
func servedCertificate(address string) *x509.Certificate {
	connection, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true}) // the caller checks the certificate itself
	if err != nil {
		return nil
	}
	defer connection.Close()
	return connection.ConnectionState().PeerCertificates[0]
}

func parseFirstCertificate(bundle []byte) *x509.Certificate {
	GinkgoHelper()
	block, _ := pem.Decode(bundle)
	certificate, err := x509.ParseCertificate(block.Bytes)
	Expect(err).NotTo(HaveOccurred())
	return certificate
}
