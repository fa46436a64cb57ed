# The Application's spec. README.md has an example.
application: {}

# The Application's name, which is also that of its Deployment. Default: the name of the release.
applicationName: ""

# These replace the parts of application.image, also in the other containers that have exactly that image.
image:
  repository: ""
  # A tag, or a digest such as sha256:0123…. Quote a number in a file: YAML reads 1.10 as 1.1, and 2.0 as 2.
  # If only the repository is set, the tag is the chart's appVersion, if it has one.
  tag: ""
  digest: ""
