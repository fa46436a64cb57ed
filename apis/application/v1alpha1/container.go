package v1alpha1

import corev1 "k8s.io/api/core/v1"

// Container is a container, written as in a pod. It has the fields of a core/v1 Container, but distinguishes an empty
// value of an environment variable from an absent one.
type Container struct {
	// name is the name of the container, which must be unique in the pod.
	// +required
	Name string `json:"name"`

	// image is the container image.
	// +optional
	Image string `json:"image,omitempty"`

	// imagePullPolicy specifies when the kubelet pulls the image: Always, Never or IfNotPresent.
	// +optional
	ImagePullPolicy corev1.PullPolicy `json:"imagePullPolicy,omitempty"`

	// command replaces the image's entry point.
	// +optional
	// +listType=atomic
	Command []string `json:"command,omitempty"`

	// args are the arguments of the entry point.
	// +optional
	// +listType=atomic
	Args []string `json:"args,omitempty"`

	// workingDir is the working directory.
	// +optional
	WorkingDir string `json:"workingDir,omitempty"`

	// ports lists the ports that the container listens on.
	// +optional
	// +listType=map
	// +listMapKey=containerPort
	// +listMapKey=protocol
	Ports []corev1.ContainerPort `json:"ports,omitempty"`

	// env lists environment variables.
	// +optional
	// +listType=map
	// +listMapKey=name
	Env []EnvVar `json:"env,omitempty"`

	// envFrom lists ConfigMaps and Secrets whose keys become environment variables.
	// +optional
	// +listType=atomic
	EnvFrom []corev1.EnvFromSource `json:"envFrom,omitempty"`

	// resources are the compute resources.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// resizePolicy specifies whether a change of the resources restarts the container.
	// +optional
	// +listType=atomic
	ResizePolicy []corev1.ContainerResizePolicy `json:"resizePolicy,omitempty"`

	// restartPolicy makes an init container a sidecar if it is Always.
	// +optional
	RestartPolicy *corev1.ContainerRestartPolicy `json:"restartPolicy,omitempty"`

	// restartPolicyRules override restartPolicy for certain exit codes.
	// +optional
	// +listType=atomic
	RestartPolicyRules []corev1.ContainerRestartRule `json:"restartPolicyRules,omitempty"`

	// volumeMounts mounts volumes of the pod into the container.
	// +optional
	// +listType=map
	// +listMapKey=mountPath
	VolumeMounts []corev1.VolumeMount `json:"volumeMounts,omitempty"`

	// volumeDevices attaches volumes of the pod as block devices.
	// +optional
	// +listType=map
	// +listMapKey=devicePath
	VolumeDevices []corev1.VolumeDevice `json:"volumeDevices,omitempty"`

	// livenessProbe restarts a sidecar if it fails.
	// +optional
	LivenessProbe *corev1.Probe `json:"livenessProbe,omitempty"`

	// readinessProbe checks whether a sidecar can serve.
	// +optional
	ReadinessProbe *corev1.Probe `json:"readinessProbe,omitempty"`

	// startupProbe delays the containers after a sidecar until it succeeds.
	// +optional
	StartupProbe *corev1.Probe `json:"startupProbe,omitempty"`

	// lifecycle holds the hooks of a sidecar.
	// +optional
	Lifecycle *corev1.Lifecycle `json:"lifecycle,omitempty"`

	// terminationMessagePath is the file from which the kubelet reads the termination message.
	// +optional
	TerminationMessagePath string `json:"terminationMessagePath,omitempty"`

	// terminationMessagePolicy is File or FallbackToLogsOnError.
	// +optional
	TerminationMessagePolicy corev1.TerminationMessagePolicy `json:"terminationMessagePolicy,omitempty"`

	// securityContext holds the security settings of the container.
	// +optional
	SecurityContext *corev1.SecurityContext `json:"securityContext,omitempty"`

	// stdin keeps standard input open.
	// +optional
	Stdin bool `json:"stdin,omitempty"`

	// stdinOnce closes standard input after the first attached client disconnects.
	// +optional
	StdinOnce bool `json:"stdinOnce,omitempty"`

	// tty allocates a terminal.
	// +optional
	TTY bool `json:"tty,omitempty"`
}
