#!/usr/bin/env bash
# Checks the console's libraries, format, types and lint. `lint.sh --write` formats.
set -euo pipefail
cd "$(dirname "$0")"
export PATH=$PWD/node_modules/.bin:$PATH

./vendor.sh cmp
node api-types.js >node_modules/api.d.ts
cd ../../../..
readonly console=node/src/main/resources/console tests=cluster-tests/src/test/console
prettier "${1:---check}" --log-level warn --print-width 120 --tab-width 2 --single-quote \
    $console/{*.{js,css,html},pages} $tests/{*.js,{package,tsconfig}.json}
tsc --project $tests
eslint --config $tests/eslint.config.js $console $tests
