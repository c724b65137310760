#!/usr/bin/env bash
# Checks the types and the style of the clients, and that Go's generated code is current. Then runs their unit tests.
# Needs build.sh.
set -euo pipefail
cd "$(dirname "$0")/../../../.."
readonly target=$PWD/cluster-tests/target

(cd client/python && PYTHONPATH=$target/python python3 -m mypy --cache-dir "$target/mypy" sluice/{,aio/}*.py \
    ../../deploy/examples/programs/python)
npm run --silent --prefix client/typescript lint
(cd deploy/examples && "$target/../src/test/node/node_modules/.bin/eslint" -c "$target/../src/test/node/eslint.config.js")
(cd client/typescript && npx --no -- tsc --ignoreConfig --noEmit --strict --checkJs --skipLibCheck --types node \
    --target es2025 --module nodenext "$target"/clients/{worker,step,pay,publish,monitor}.mjs)
for module in client/go deploy/examples/programs/go cluster-tests/src/test/{go,tools/paced-sender}; do
    diff <(gofmt -l "$module") /dev/null
    go vet -C "$module" ./...
done
client/go/generate "$target"
diff -rq client/go/apiv1 "$target/apiv1" || { echo "Run client/go/generate." >&2 && false; }

(cd client/python && PYTHONPATH=$target/clients:$target/python python3 -m unittest discover --quiet tests)
npm test --silent --prefix client/typescript
go test -C client/go .
