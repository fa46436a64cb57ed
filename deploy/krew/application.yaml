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
    Shows which field manager owns which field of an Application of
    application.mycompany.io, and of the Deployment and Service that
    application-operator makes of it by Server-Side Apply: as YAML with the owners
    beside each line, as data, or as a page. It shows the state of an Application
    and what to do next, resolves conflicts either way, shows what an apply
    would change before it does, and hands single fields over. It also shows the
    owners of any other object, and predicts and ends its conflicts.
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
