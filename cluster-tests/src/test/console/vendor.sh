#!/usr/bin/env bash
# `vendor.sh cp` copies the console's libraries from their packages, and `vendor.sh cmp` checks that they are unchanged.
set -euo pipefail
cd "$(dirname "$0")"

while read -r source name; do
    "$1" "node_modules/$source" "../../../../node/src/main/resources/console/vendor/$name"
done <<END
preact/dist/preact.mjs preact.js
preact/hooks/dist/hooks.mjs preact-hooks.js
preact/LICENSE preact-license.txt
htm/dist/htm.module.js htm.js
htm/LICENSE htm-license.txt
uplot/dist/uPlot.esm.js uplot.js
uplot/dist/uPlot.min.css uplot.css
uplot/LICENSE uplot-license.txt
END
