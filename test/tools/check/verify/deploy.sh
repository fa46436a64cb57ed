#!/bin/sh
# Checks that kustomize builds every folder of deploy without a warning. Components are built on top of deploy/default.
# Also checks that each object containing "${" opts out of Flux's variable substitution.
set -eu
cd "$(dirname "$0")/../../../.."

# The temporary folder is inside the repository, because kustomize accepts only relative paths.
mkdir -p bin
output=$(mktemp -d bin/deploy.XXXXXX)
trap 'rm -rf "$output"' EXIT
trap 'exit 1' HUP INT TERM

build() {
	bin/tools/kustomize build "$1" >"$output/objects" 2>"$output/warnings" || {
		cat "$output/warnings" >&2
		exit 1
	}
	[ ! -s "$output/warnings" ] || {
		cat "$output/warnings" >&2
		exit 1
	}
	[ -s "$output/objects" ] || {
		echo "deploy: $1 is empty" >&2
		exit 1
	}
	awk '
		/^---$/ { if (variable && !left) exit; variable = left = 0 }
		/\$\{/ { variable = 1 }
		/^    kustomize.toolkit.fluxcd.io\/substitute: disabled$/ { left = 1 }
		END { exit variable && !left }' "$output/objects" || {
		echo "deploy: $1 has a variable that Flux would replace: set kustomize.toolkit.fluxcd.io/substitute" >&2
		exit 1
	}
}

for folder in $(find deploy -name kustomization.yaml -exec dirname {} \; | sort); do
	echo "deploy: $folder"
	grep -q '^kind: Component$' "$folder/kustomization.yaml" || {
		build "$folder"
		continue
	}
	cat >"$output/kustomization.yaml" <<-END
		resources: [../../deploy/default]
		components: [../../$folder]
	END
	build "$output"
done

# Builds sample Applications with the kustomize configuration that users copy, and compares with the expected output.
echo "deploy: deploy/samples/gitops/kustomize.yaml"
cp deploy/samples/gitops/kustomize.yaml test/tools/check/verify/testdata/kustomize/*.yaml "$output"
build "$output"
diff test/tools/check/verify/testdata/kustomize/built "$output/objects"
