# shellcheck shell=bash disable=SC2034 # each script that reads this file uses some of its variables
# Finds Java and the jars, in the source tree or in an unpacked release. Read by sluice and sluice-node, which set
# `root` and `launcher`. All three must run with the bash 3.2 and the BSD tools of macOS.

if [[ $launcher == "$root/lib/launcher" ]]; then
    node_jar=$root/lib/node/sluice-node.jar
    cli_jar=$root/lib/client/sluice-cli.jar
    usual_data=${XDG_DATA_HOME:-${HOME:-}/.local/share}/sluice
    # Root loads no classes from a folder of another user, not even after sudo -E.
    ((EUID != 0)) || usual_data=~root/.local/share/sluice
    archives=$root/lib/archives # only the image has them; elsewhere the release may be read-only
    [[ -d $archives ]] || archives=$usual_data
else
    node_jar=$root/node/target/sluice-node.jar
    cli_jar=$root/client/cli/target/sluice-cli.jar
    usual_data=$root/.sluice
    archives=$root/node/target
fi

if ! java=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java"); then
    echo "${0##*/}: no java on the PATH; Sluice needs Java 25 or newer" >&2
    exit 1
fi
# The file saves the start of a JVM. On macOS, java is a stub without one.
release=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$(dirname "$(readlink -f "$java" 2>/dev/null)")/../release" 2>/dev/null ||
    "$java" -version 2>&1 | sed -n 's/^[^ ]* version "\([0-9]*\).*/\1/p') || true
if ((${release:-0} < 25)); then
    echo "${0##*/}: Sluice needs Java 25 or newer, but $java says: $("$java" -version 2>&1 | head -n 3)" >&2
    exit 1
fi

# Java opens files by names that the locale can write; without one, as under cron, that is ASCII.
[[ $OSTYPE == darwin* || $(locale charmap 2>/dev/null) == UTF-8 ]] || export LC_ALL=C.UTF-8

archives=${NEW_ARCHIVES:-$archives}
# With an archive of its classes, a JVM starts with half of the work or less.
node_archive=$archives/classes-java$release.jsa
cli_archive=$archives/client-classes-java$release.jsa
aot_cache=$archives/node-java$release.aot

node_options=
jvm=(-Xlog:cds=off -Xlog:cds+dynamic=off --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)

# Closes all that the program creates to other users: its files hold messages and secrets. A umask that is closed to
# all but the group stays, so that files can be shared on purpose.
close_new_files() {
    [[ $(umask) == *7 ]] || umask 077
}

# Adds the lines of node.options to `jvm`, except those that match a pattern.
add_node_options() {
    # shellcheck disable=SC2207 # no option contains a blank
    jvm+=($(grep -Ev "^#|$1" "$launcher/node.options"))
}

# Where the kernel gives them on request: a virtual machine walks two page tables for each miss.
add_huge_pages() {
    if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then jvm+=(-XX:+UseTransparentHugePages); fi
}

# Sets `users` to all options of the user, with those in files.
read_users_options() {
    local option name
    users=" ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-} ${node_options:-} "
    for option in $users; do
        name=${option#@} && name=${name#-XX:VMOptionsFile=}
        [[ $name == "$option" || ! -r $name ]] || users+="$(sed 's/#.*//' "$name") "
    done
    users=${users//[[:space:]]/ }
}

# Takes out of `jvm` what the user's options replace or contradict, and adds `node_options` to it.
apply_users_options() {
    local max_heap='-Xmx|:MaxHeapSize|MaxRAM' first_heap='-Xms|(Initial|Min)HeapSize|InitialRAM'
    local collector='\+Use(G1|Parallel|Serial|Shenandoah|Z|Epsilon)GC' option name rivals kept=()
    read_users_options
    for option in "${jvm[@]}"; do
        case $option in
            -Xms*) rivals="$max_heap|$first_heap" ;;
            -Xmx*) rivals=$max_heap ;;
            -Xss*) rivals='-Xss|:ThreadStackSize' ;;
            -XX:+Use*GC) rivals=$collector ;;
            -XX:NewRatio=* | -XX:*TenuringThreshold=*) rivals='-Xmn|New(Ratio|Size)|TenuringThreshold' ;;
            -XX:SharedArchiveFile=* | -XX:ArchiveClasses* | -XX:AOT*) rivals='-Xshare|SharedArchive|ArchiveClasses|:AOT' ;;
            -XX:G1NewSizePercent=*) rivals='G1(Max)?NewSizePercent' ;;
            -XX:+Unlock*) rivals='^$' ;; # must come before our options that need it
            -XX:* | -D*)
                name=${option%%=*} && name=${name#-XX:} && name=${name#[+-]}
                rivals="[-+:]${name}[ =]"
                ;;
            *) rivals='^$' ;;
        esac
        if [[ $users =~ $rivals ]]; then
            continue
        elif [[ $option == -Xmx* && $users =~ $first_heap ]]; then # unlike -Xmx, this yields to a larger first size
            kept+=(-XX:MaxRAMPercentage=100 "-XX:ErgoHeapSizeLimit=${option#-Xmx}")
        else
            kept+=("$option")
        fi
    done
    # shellcheck disable=SC2206 # options are separated by blanks
    jvm=("${kept[@]}" ${node_options:-})
}
