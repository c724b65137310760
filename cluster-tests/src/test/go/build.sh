#!/usr/bin/env bash
# Generates Go stubs from the API's .proto files, and builds the client as cluster-tests/target/go-client.
set -euo pipefail
cd "$(dirname "$0")"

readonly protos=../../../../proto/src/main/proto
options=module=fanout
for file in "$protos"/sluice/api/v1/*.proto; do
    options+=",M${file#"$protos"/}=fanout/api"
done
protoc -I "$protos" "$protos"/sluice/api/v1/*.proto \
    --plugin="protoc-gen-go=$(go tool -n protoc-gen-go)" --go_out="$options:." \
    --plugin="protoc-gen-go-grpc=$(go tool -n protoc-gen-go-grpc)" --go-grpc_out="$options:."
test -z "$(gofmt -l main.go)"
go vet .
go build -buildvcs=false -o ../../../target/go-client .
