# The template of the plugin's krew manifest. package.sh builds the archives and fills in the <placeholders>.
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: application
spec:
  version: "<version>"
  homepage: "<homepage>"
  shortDescription: Shows who owns which field of an Application
  description: |
    Shows which field manager owns each field of an Application
    (application.mycompany.io) and of the Deployment and Service that
    application-operator creates for it: as annotated YAML, as JSON, or as a web
    page. It also shows an Application's status with suggested next steps,
    previews an apply, resolves conflicts, and transfers fields between
    managers. For any other object, it shows the owners, and predicts and
    resolves conflicts.
  caveats: |
    For completion, kubectl looks for another name of the plugin on PATH:
      cd "${KREW_ROOT:-$HOME/.krew}/bin" && ln -s kubectl-application kubectl_complete-application
  platforms:
  - selector: {matchLabels: {os: linux, arch: amd64}}
    uri: "<url>/kubectl-application_<version>_linux_amd64.tar.gz"
    sha256: "<sha256_linux_amd64>"
    bin: kubectl-application
  - selector: {matchLabels: {os: linux, arch: arm64}}
    uri: "<url>/kubectl-application_<version>_linux_arm64.tar.gz"
    sha256: "<sha256_linux_arm64>"
    bin: kubectl-application
  - selector: {matchLabels: {os: darwin, arch: amd64}}
    uri: "<url>/kubectl-application_<version>_darwin_amd64.tar.gz"
    sha256: "<sha256_darwin_amd64>"
    bin: kubectl-application
  - selector: {matchLabels: {os: darwin, arch: arm64}}
    uri: "<url>/kubectl-application_<version>_darwin_arm64.tar.gz"
    sha256: "<sha256_darwin_arm64>"
    bin: kubectl-application
  - selector: {matchLabels: {os: windows, arch: amd64}}
    uri: "<url>/kubectl-application_<version>_windows_amd64.zip"
    sha256: "<sha256_windows_amd64>"
    bin: kubectl-application.exe
  - selector: {matchLabels: {os: windows, arch: arm64}}
    uri: "<url>/kubectl-application_<version>_windows_arm64.zip"
    sha256: "<sha256_windows_arm64>"
    bin: kubectl-application.exe
