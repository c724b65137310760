#!/usr/bin/env bash
# Prints the path of the node's jar of a released commit: build.sh COMMIT
#
# Builds it once, into the user's cache. Exits with 3 where the repository's history lacks the commit.
set -euo pipefail
cd "$(dirname "$0")/../../../.."

readonly commit=$1
readonly cache=${XDG_CACHE_HOME:-$HOME/.cache}/sluice/releases
if [[ ! -d $cache/$commit ]]; then
    git cat-file -e "$commit^{commit}" 2>/dev/null || exit 3
    mkdir -p "$cache"
    work=$(mktemp -d "$cache/build.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    git archive "$commit" | tar -x -C "$work"
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m" \
        "$work/mvnw" -B -q -Dquick -Dmaven.test.skip -pl node -am package >&2
    mkdir "$work/built"
    mv "$work"/node/target/{sluice-node.jar,lib} "$work/built"
    [[ -d $cache/$commit ]] || mv "$work/built" "$cache/$commit"
fi
printf '\n%s\n' "$cache/$commit/sluice-node.jar" # on a line of its own: Maven ends with escape codes
