# shellcheck shell=bash
# Finds Java, and the options for a node. Read by deploy/sluice and deploy/sluice-node.

java_bin() {
    local java=${JAVA_HOME:+$JAVA_HOME/bin/}java
    command -v "$java" || die "no java on the PATH; Sluice needs Java 17 or newer"
}

# The feature release of a java: 17, 21, 25.
java_release() {
    local release
    release=$(dirname "$(dirname "$(readlink -f "$1")")")/release
    if [[ -r $release ]]; then
        sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$release"
    else
        "$1" -version 2>&1 | sed -n '1s/[^"]*"\([0-9]*\).*/\1/p'
    fi
}

# Netty takes a stack trace of every 128th buffer to find leaks in its users; ours copy and keep none.
readonly no_leak_traces=(
    -Dio.netty.leakDetection.level=disabled
    -Dorg.apache.ratis.thirdparty.io.netty.leakDetection.level=disabled
)

# With its defaults the optimizing compiler takes a third of two cores for ten minutes. These make it inline less,
# and begin sooner with what runs only once for each log entry.
readonly quick_warmup=(
    -XX:MaxInlineLevel=5 -XX:FreqInlineSize=70 -XX:InlineSmallCode=600
    -XX:Tier4InvocationThreshold=1000 -XX:Tier4MinInvocationThreshold=200 -XX:Tier4CompileThreshold=3000
    -XX:Tier4LoadFeedback=30
)

# A heap on huge pages where the kernel gives them on request: a virtual machine walks two page tables for each miss.
huge_pages=()
if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    huge_pages=(-XX:+UseTransparentHugePages)
fi
readonly huge_pages

readonly heap_megabytes_min=640
readonly heap_megabytes_max=2048 # a full collection of more can outlast an election timeout

# The heap of a node that has its machine or container to itself: a quarter of the memory, within the bounds above.
heap_megabytes() {
    local heap=$heap_megabytes_min group bytes
    if [[ -r /proc/meminfo && ${SLUICE_JVM_OPTS:-} != *-Xm[sx]* ]]; then
        heap=$(($(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo) / 4096))
        group=$(sed -n 's/^0:://p' /proc/self/cgroup)
        while read -r bytes; do
            if [[ $bytes != max ]] && ((bytes >> 22 < heap)); then heap=$((bytes >> 22)); fi
        done < <(cat /sys/fs/cgroup/{"$group/memory.max",memory.max,memory/memory.limit_in_bytes} 2>/dev/null)
    fi
    echo $((heap < heap_megabytes_min ? heap_megabytes_min : heap > heap_megabytes_max ? heap_megabytes_max : heap))
}

# Sets the array `jvm` for a node. With an archive of its classes a node starts with a third of the work; the
# archive is written when a node 1 that was started without one stops in order.
node_jvm() {
    local java=$1 number=$2 heap=${3:-$heap_megabytes_min} release archive
    release=$(java_release "$java")
    archive=$archives/classes-java$release.jsa
    jvm=(
        "-Xms${heap}m" "-Xmx${heap}m"
        -XX:+AlwaysPreTouch          # or collections pause for the page faults of the heap's first use
        -XX:MetaspaceSize=128m       # or the start pays for two full collections
        -Xss512k                     # hundreds of threads, none deep
        -XX:+ExitOnOutOfMemoryError  # a half-dead node helps nobody: the others take over
        -XX:-HeapDumpOnOutOfMemoryError
        -XX:+PerfDisableSharedMem # a slow disk must not stall the JVM at its own statistics
        ${huge_pages[@]+"${huge_pages[@]}"}
        "${no_leak_traces[@]}"
        "${quick_warmup[@]}"
        -Xshare:auto -Xlog:cds=off -Xlog:cds+dynamic=off
    )
    if [[ $archive -nt $node_jar ]]; then
        jvm+=("-XX:SharedArchiveFile=$archive")
    elif ((number == 1)) && mkdir -p "$archives" 2>/dev/null; then
        jvm+=("-XX:ArchiveClassesAtExit=$archive.new")
    fi
    if ((release >= 24)); then
        jvm+=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
    fi
    # The cheapest on few cores, its pauses usually far below an election; half of the heap for what is new, or most
    # of it is copied twice. Another collector sizes that by itself.
    [[ ${SLUICE_JVM_OPTS:-} == *-XX:+Use@(G1|Parallel|Serial|Shenandoah|Z)GC* ]] || jvm+=(-XX:+UseParallelGC -XX:NewRatio=1)
    # shellcheck disable=SC2206 # options are separated by blanks on purpose
    jvm+=(${SLUICE_JVM_OPTS:-})
}
