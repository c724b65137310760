#!/usr/bin/env bash
# Runs the installed Maven after checking that it is new enough, and reports on the tests. It downloads nothing itself.
set -euo pipefail

readonly needed=3.10.0

explain() {
    echo "mvnw: $1" >&2
    echo "Sluice builds with Maven $needed or newer on JDK 25 or newer." >&2
    echo "Install it (macOS: brew install maven)," >&2
    echo "or unpack it from maven.apache.org and point MAVEN_HOME at it." >&2
    exit 127
}

cd "$(dirname "$0")" # so that .mvn is found from any directory

mvn=mvn
if [[ -n ${MAVEN_HOME:-} && -x $MAVEN_HOME/bin/mvn ]]; then
    mvn=$MAVEN_HOME/bin/mvn
elif ! command -v mvn >/dev/null; then
    explain "no mvn on the PATH"
fi

found=$("$mvn" --batch-mode --version | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p' | head -n 1) ||
    explain "'$mvn --version' failed; is there a JDK?"
if [[ $(printf '%s\n' "$needed" "$found" | sort -t . -k 1,1n -k 2,2n -k 3,3n | head -n 1) != "$needed" ]]; then
    explain "found Maven '$found'"
fi

# After tests: what took longest, and how many nodes were started, which is the largest cost.
report() {
    local reports starts=0
    reports=$(find . -path '*/target/surefire-reports/*.txt' -newer "$began" -exec grep -h 'Time elapsed.* -- in ' {} +) ||
        return 0
    [[ -n $reports ]] || return 0
    echo "Slowest test classes:"
    sed -E 's/.*Time elapsed: ([0-9]+).* -- in io\.sluice\.(.*)/\1 \2/' <<<"$reports" | sort -rn |
        awk 'NR <= 20 { printf "%6d s  %s\n", $1, $2 }'
    [[ ! -f $node_starts ]] || starts=$(($(wc -l <"$node_starts")))
    echo "Node starts: $starts"
}

# Huge pages, as the launcher takes them, save the compiler and the tests a tenth of their CPU on a virtual machine.
if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    export MAVEN_OPTS="-XX:+UseTransparentHugePages ${MAVEN_OPTS:-}"
    set -- -Dtest.pages=-XX:+UseTransparentHugePages "$@"
fi

readonly node_starts=cluster-tests/target/node-starts.txt
began=$(mktemp)
trap 'rm -f "$began"' EXIT
rm -f "$node_starts"
status=0
"$mvn" "$@" || status=$?
report
exit $status
