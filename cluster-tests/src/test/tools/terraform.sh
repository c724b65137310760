#!/usr/bin/env bash
# Applies a module at AWS_ENDPOINT_URL, plans, updates and destroys it: terraform.sh CONDA_PREFIX MODULE [NAME=VALUE]
set -euo pipefail
export PATH=$1/bin:$PATH TF_VAR_endpoint=$AWS_ENDPOINT_URL TF_CLI_ARGS=-no-color
cd "$2"

# The provider's package is laid out for Terraform's default source, and OpenTofu has another.
source=$(tofu providers | sed -n 's:.*provider\[\([^/]*\)/.*:\1:p')
mkdir mirror
cp -rs "$(realpath "$1"/plugins/*)" "mirror/$source"
tofu init -plugin-dir mirror
tofu apply -auto-approve
tofu plan -detailed-exitcode
if (($# > 2)); then
    tofu apply -auto-approve -var "$3"
    tofu plan -detailed-exitcode -var "$3"
fi
tofu destroy -auto-approve
