#!/usr/bin/env bash
# Builds a worker upon each major version of the Kinesis Client Library, in cluster-tests/target/kcl/VERSION.
set -euo pipefail
cd "$(dirname "$0")"

for worker in 1:LegacyWorker 2:SchedulerWorker 3:MeasuredWorker; do
    target=$PWD/../../../target/kcl/${worker%:*}
    rm -rf "$target"
    ../../../../mvnw -B -q -f "$PWD/pom.xml" -P "${worker%:*}" -DoutputDirectory="$target" \
        org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies
    javac -proc:none -sourcepath . -cp "$target/*" -d "$target" "${worker#*:}.java"
done
