# shellcheck shell=bash disable=SC2034 # each script that reads this file uses some of its variables
# Finds Java and the jars, in the source tree or in an unpacked release. Read by sluice and sluice-node, which set
# `root` and `launcher`.

if [[ $launcher == "$root/lib/launcher" ]]; then
    node_jar=$root/lib/node/sluice-node.jar
    cli_jar=$root/lib/client/sluice-cli.jar
    usual_data=${XDG_DATA_HOME:-${HOME:-}/.local/share}/sluice
    ((EUID != 0)) || usual_data=/var/lib/sluice
    archives=$root/lib/archives # only the image has them; elsewhere the release may be read-only
    [[ -d $archives ]] || archives=$usual_data
else
    node_jar=$root/node/target/sluice-node.jar
    cli_jar=$root/client/cli/target/sluice-cli.jar
    usual_data=$root/.sluice
    archives=$root/node/target
fi

if ! java=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java"); then
    echo "${0##*/}: no java on the PATH; Sluice needs Java 17 or newer" >&2
    exit 1
fi
release=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$(dirname "$(readlink -f "$java")")/../release" 2>/dev/null ||
    "$java" -version 2>&1 | sed -n '1s/[^"]*"\([0-9]*\).*/\1/p')

# Java opens files by names that the locale can write; without one, as under cron, that is ASCII.
[[ $(locale charmap 2>/dev/null) == UTF-8 ]] || export LC_ALL=C.UTF-8

# With an archive of its classes, a JVM starts with half of the work or less.
node_archive=$archives/classes-java$release.jsa
cli_archive=$archives/client-classes-java$release.jsa
aot_cache=$archives/node-java$release.aot

jvm=(-Xlog:cds=off -Xlog:cds+dynamic=off)
((release < 24)) || jvm+=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)

# Adds the lines of node.options to `jvm`, except those that match a pattern. Takes huge pages where the kernel gives
# them on request: a virtual machine walks two page tables for each miss.
add_node_options() {
    # shellcheck disable=SC2207 # no option contains a blank
    jvm+=($(grep -Ev "^#|$1" "$launcher/node.options"))
    if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then jvm+=(-XX:+UseTransparentHugePages); fi
}
