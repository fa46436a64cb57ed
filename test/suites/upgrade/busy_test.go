package upgrade

import (
	"context"
	"fmt"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// busyInterval is the time between two edits of one user. Each edit starts a rollout, so faster edits saturate a small machine.
const busyInterval = time.Second

// busyUsers simulates users who keep changing the images of their Applications during an upgrade.
type busyUsers struct {
	namespace string
	stop      context.CancelFunc
	running   sync.WaitGroup
	images    [3]string
}

func startBusyUsers(ctx context.Context) *busyUsers {
	GinkgoHelper()
	namespace, err := env.CreateNamespace(ctx)
	Expect(err).NotTo(HaveOccurred())
	working, stop := context.WithCancel(context.Background())
	users := &busyUsers{namespace: namespace, stop: stop}
	DeferCleanup(func() {
		stop()
		users.running.Wait()
	})
	for n := range users.images {
		users.running.Go(func() {
			defer GinkgoRecover()
			pace := time.NewTicker(busyInterval)
			defer pace.Stop()
			for i := 0; working.Err() == nil; i++ {
				<-pace.C
				image := fmt.Sprintf("registry.example/web:%d", i)
				Expect(env.ApplyYAML(context.Background(), "user", namespace,
					manifest(v1alpha1.SchemeGroupVersion.Version, fmt.Sprint("busy-", n), image))).To(Succeed())
				users.images[n] = image
			}
		})
	}
	return users
}

// stopAndVerify stops the edits, and waits until each Deployment has the last image that was applied.
func (u *busyUsers) stopAndVerify(ctx context.Context) {
	GinkgoHelper()
	u.stop()
	u.running.Wait()
	for n, image := range u.images {
		Eventually(func(ctx context.Context) (string, error) {
			deployment := child(u.namespace, fmt.Sprint("busy-", n))
			if err := env.Client.Get(ctx, client.ObjectKeyFromObject(deployment), deployment); err != nil {
				return "", err
			}
			return deployment.Spec.Template.Spec.Containers[0].Image, nil
		}).WithContext(ctx).Should(Equal(image))
	}
}
