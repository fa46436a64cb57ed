name: Something is missing
description: Request a feature
labels: [enhancement]
body:
- type: textarea
  id: want
  attributes:
    label: What do you want to do?
  validations:
    required: true
- type: textarea
  id: today
  attributes:
    label: What do you do today instead?
