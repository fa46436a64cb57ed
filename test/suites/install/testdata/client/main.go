// Command client shows the generated clients and package ssa from another module. It uses the current context of KUBECONFIG.
package main

import (
	"context"
	"fmt"
	"log"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"

	"mycompany.io/application-operator/apis/client/clientset/versioned"
	"mycompany.io/application-operator/apis/client/clientset/versioned/fake"
	"mycompany.io/application-operator/apis/client/informers/externalversions"
	applicationac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa"
)

const namespace = "default"

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	cluster := config.GetConfigOrDie()
	for _, clientset := range []versioned.Interface{versioned.NewForConfigOrDie(cluster), fake.NewClientset()} {
		if err := applyAndList(ctx, clientset); err != nil {
			log.Fatal(err)
		}
	}

	c, err := client.New(cluster, client.Options{})
	if err != nil {
		log.Fatal(err)
	}
	applier := &ssa.Applier{Client: c, FieldManager: "example"}
	result, err := applier.Apply(ctx, corev1ac.ConfigMap("example", namespace).WithData(map[string]string{"a": "b"}), nil, ssa.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("ConfigMap:", result.Action)
}

func applyAndList(ctx context.Context, clientset versioned.Interface) error {
	applications := clientset.ApplicationV1alpha1().Applications(namespace)
	spec := applicationac.Application("example", namespace).WithSpec(applicationac.ApplicationSpec().WithImage("nginxinc/nginx-unprivileged:1.29"))
	if _, err := applications.Apply(ctx, spec, metav1.ApplyOptions{FieldManager: "example"}); err != nil {
		return err
	}
	status := applicationac.Application("example", namespace).WithStatus(applicationac.ApplicationStatus().WithMessage("hello"))
	if _, err := applications.ApplyStatus(ctx, status, metav1.ApplyOptions{FieldManager: "example-status"}); err != nil {
		return err
	}

	informers := externalversions.NewSharedInformerFactory(clientset, 0)
	lister := informers.Application().V1alpha1().Applications().Lister().Applications(namespace)
	informers.Start(ctx.Done())
	return wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(context.Context) (bool, error) {
		app, err := lister.Get("example")
		if err != nil || app.Status.Message == "" {
			return false, nil // the informer has not seen it yet
		}
		fmt.Println("Application:", app.Spec.Image, app.Status.Message)
		return true, nil
	})
}
