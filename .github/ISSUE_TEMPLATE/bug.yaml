name: Something does not work
description: The operator, the kubectl plugin or the manifests do not work as documented
labels: [bug]
body:
- type: textarea
  id: happened
  attributes:
    label: What happened, and what did you expect?
  validations:
    required: true
- type: textarea
  id: status
  attributes:
    label: What state is the Application in?
    description: The output of `kubectl application status NAME --output=yaml --redact`, which hides the values of variables
    render: yaml
- type: textarea
  id: reproduce
  attributes:
    label: How can it be reproduced?
    description: Ideally, the commands to run after `make run`
  validations:
    required: true
- type: input
  id: versions
  attributes:
    label: Versions
    description: "`kubectl application version`, and the Kubernetes distribution or provider"
  validations:
    required: true
