#!/usr/bin/env bash
# usage: TOFU=PROGRAM TOFU_PLUGINS=FOLDER [ENDPOINT=URL] run.sh [--short] [CONFIGURATION...]
# Runs Terraform configurations (default: all) against a cluster manager whose cluster "default" has instances:
# apply, empty plan, change, empty plan, import, destroy. Exits with 0 only if every step works.
# With --short, it only applies and destroys: each step starts the provider several times, which is slow.
# TOFU is OpenTofu. TOFU_PLUGINS is a folder for -plugin-dir that holds the AWS provider 6.
: "${TOFU:?the path of tofu}" "${TOFU_PLUGINS:?the folder of its plugins}" "${ENDPOINT:=http://127.0.0.1:7500}"
export AWS_EC2_METADATA_DISABLED=true AWS_ENDPOINT_URL=$ENDPOINT CHECKPOINT_DISABLE=1 TF_IN_AUTOMATION=1 TF_INPUT=0
export TF_VAR_endpoint=$ENDPOINT TF_VAR_name=$$ TF_VAR_release=1
here=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
faults=0 short=
if [ "${1:-}" = --short ]; then short=1 && shift; fi
[ $# -gt 0 ] || set -- $(cd "$here" && dirname -- */main.tf)

fault() {
  echo "fault: $1"
  faults=$((faults + 1))
  grep -E '^ +(# .* (will|must) be |[~+-] )|^Plan: ' log | cut -c1-200 | sed 's/^/    /' | head -n "$2"
  sed -n '/^Error: /,$p' log | grep . | cut -c1-400 | sed 's/^/    /' | head -n 100
  return 1
}

# step TITLE ARGUMENT...; 'plan -detailed-exitcode' exits with 2 if it would change something.
step() {
  local title=$1 shown=0
  shift
  [ "$1" != plan ] || shown=200
  if timeout 900 "$TOFU" "$@" -no-color >log 2>&1; then echo "good: $title"; else fault "$title" $shown; fi
}

# Prints the changes in a log of an import, except those that the provider always makes: it adds the arguments that it never
# sends, imports a service's task definition as FAMILY:REVISION, and reads data sources again.
unexpected() {
  local unsent='wait_for_steady_state|force_new_deployment|timeouts|create|update|delete'
  awk '/^ +# module\./ { reads = /will be read/ } !reads' | grep -E '^ +(# .* (will be created|must be replaced)|[~+-] )' |
    grep -Ev "^ +[~+] (resource|imports|$unsent) |~ task_definition += \"([^\"]+)\" -> \".*/\\2\""
}

# Forgets all resources and imports them.
import() {
  "$TOFU" output -raw imports >imports.tf 2>log && mv terraform.tfstate forgotten.tfstate
  if ! step import apply -auto-approve; then
    mv forgotten.tfstate terraform.tfstate
  elif unexpected <log; then
    fault "the import changes nothing" 0
  fi
  rm imports.tf
}

# The provider is slow to start, so all configurations are modules of one root.
cd "$work" && cp "$here/common.tf" "$here/provider.tf" . || exit 2
for each in "$@"; do
  mkdir "$each" && cp "$here/common.tf" "$here/$each/main.tf" "$each" || exit 2
  printf 'module "%s" {\n source = "./%s"\n name = "%s${var.name}"\n release = var.release\n}\n' "$each" "$each" "$each" >>main.tf
  modules+="$each = module.$each.imports, "
done
cat >>main.tf <<END
output "imports" {
  sensitive = true
  value = join("", flatten([for name, imports in { $modules } : [
    for address, id in imports : "import {\n to = module.\${name}.\${address}\n id = \"\${id}\"\n}\n"
  ]]))
}
END

step init init -plugin-dir="$TOFU_PLUGINS" || exit 2
if step apply apply -auto-approve -parallelism=30 && [ -z "$short" ]; then
  step "the second plan is empty" plan -detailed-exitcode
  TF_VAR_release=2
  if step change apply -auto-approve -parallelism=30; then
    step "the plan after the change is empty" plan -detailed-exitcode
    import
  fi
fi
step destroy destroy -auto-approve -parallelism=30
[ $faults = 0 ]
