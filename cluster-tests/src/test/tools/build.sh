#!/usr/bin/env bash
# Installs other people's tools in cluster-tests/target/tools: build.sh tools | release
#
# Those of the suite release take about 3 GB.
set -euo pipefail
cd "$(dirname "$0")"

readonly target=$PWD/../../../target/tools
readonly plugin=org.apache.maven.plugins:maven-dependency-plugin:3.11.0
mkdir -p "$target"

npm install --silent --no-audit --no-fund --prefix "$target/node" lifion-kinesis@1.3.3 esbuild@0.28.2 \
    winston@3.19.0 winston-firehose@2.1.1

if [[ $1 == tools ]]; then
    python3 -m pip install --quiet --upgrade --target "$target/web" fastapi==0.171.0 gunicorn==27.0.1 uvicorn==0.59.1
    GOBIN=$target go install \
        github.com/aws/aws-lambda-runtime-interface-emulator/cmd/aws-lambda-rie@v0.0.0-20261030222936-bef5c4ba774d
    python3 -m pip install --quiet --upgrade --target "$target/lambda" awslambdaric==4.2.3 \
        aws-lambda-powertools==3.42.3 pydantic==2.14.4
    npm install --silent --no-audit --no-fund --prefix "$target/cdk" aws-cdk-lib@2.280.0 constructs@10.8.1
    ../../../../mvnw -B -q -f "$PWD/elasticmq.xml" -DoutputDirectory="$target/elasticmq" "$plugin:copy-dependencies"
    exit
fi

[[ -d $target/conda ]] || micromamba create --yes --quiet --prefix "$target/conda" --channel conda-forge \
    opentofu terraform-provider-aws
[[ -d $target/kubernetes ]] || micromamba create --yes --quiet --prefix "$target/kubernetes" --channel conda-forge \
    etcd kubernetes-client kubernetes-helm kubernetes-server
go build -C paced-sender -buildvcs=false -o "$target/paced-sender" .
python3 -m pip install --quiet --upgrade --target "$target/python" 'async-kinesis[dynamodb]==3.0.1'

../../../../mvnw -B -q -f "$PWD/pom.xml" -DoutputDirectory="$target/binder" "$plugin:copy-dependencies"
# The binder's Spring reads no class files of a later Java.
javac --release 17 -proc:none -cp "$target/binder/*" -d "$target/binder" BinderConsumer.java

if [[ ! -d $target/debezium-server ]]; then
    ../../../../mvnw -B -q -f "$PWD/pom.xml" -DoutputDirectory="$target" "$plugin:copy" \
        -Dartifact=io.debezium:debezium-server-dist:3.6.1.Final:tar.gz
    tar -xzf "$target"/debezium-server-dist-*.tar.gz -C "$target"
    rm "$target"/debezium-server-dist-*.tar.gz
fi
