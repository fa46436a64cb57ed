package cluster

import (
	"fmt"
	"net"
	"runtime"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// reservedPort is a loopback port that no unrelated process can bind, even while the component that uses it is down.
// The reserving socket is bound but never listens. The component shares the port by setting the same socket option.
type reservedPort struct {
	number int
	socket int
}

// ReserveAddress returns a loopback address for a program started by StartProcess to listen on. The port is not
// assigned to any other process until the cluster stops.
func (c *Cluster) ReserveAddress() (string, error) {
	// Go's listeners set SO_REUSEADDR. Linux lets them share a port with a socket that also sets it and doesn't listen.
	port, err := reservePort(unix.SO_REUSEADDR)
	if err != nil {
		return "", err
	}
	if runtime.GOOS != "linux" {
		// Other systems do not allow such sharing, so release the port. It is likely to stay free for a while.
		return port.address(), port.release()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ports = append(c.ports, port)
	return port.address(), nil
}

func reservePort(sharing int) (*reservedPort, error) {
	// Holding the lock keeps the socket out of a process that is forked before it
	// is marked close-on-exec.
	syscall.ForkLock.RLock()
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM, 0)
	if err == nil {
		unix.CloseOnExec(socket)
	}
	syscall.ForkLock.RUnlock()
	if err != nil {
		return nil, fmt.Errorf("reserve a port: %w", err)
	}

	number, err := bindAnyPort(socket, sharing)
	if err != nil {
		_ = unix.Close(socket)
		return nil, fmt.Errorf("reserve a port: %w", err)
	}
	return &reservedPort{number: number, socket: socket}, nil
}

func bindAnyPort(socket, sharing int) (int, error) {
	if err := unix.SetsockoptInt(socket, unix.SOL_SOCKET, sharing, 1); err != nil {
		return 0, err
	}
	if err := unix.Bind(socket, &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		return 0, err
	}
	name, err := unix.Getsockname(socket)
	if err != nil {
		return 0, err
	}
	inet, ok := name.(*unix.SockaddrInet4)
	if !ok {
		return 0, fmt.Errorf("unexpected socket address %T", name)
	}
	return inet.Port, nil
}

func (p *reservedPort) address() string {
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(p.number))
}

func (p *reservedPort) release() error {
	return unix.Close(p.socket)
}
