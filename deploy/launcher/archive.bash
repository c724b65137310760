# shellcheck shell=bash disable=SC2154 # sluice-node reads this file, after java.bash
# Finds and writes the archive of a node's classes. It fits one build of Java and of the jars, so no package ships it.

# Where a new one goes: beside the jar, or else into the cache that systemd gives a service.
archive_folders=("${node_jar%/*}" ${CACHE_DIRECTORY:+"$CACHE_DIRECTORY"})

# Prints the first archive that this Java accepts. It would ignore one of an earlier update in silence, and crash on
# one that is damaged.
find_archive() {
    local folder file
    for folder in "${archive_folders[@]}" "$archives"; do
        file=$folder/${node_archive##*/}
        if [[ $file -nt $node_jar ]] && env -i "$java" -Xshare:on -Xmx64m -XX:-UsePerfData -XX:+SuppressFatalErrorMessage \
            -XX:+VerifySharedSpaces "-XX:SharedArchiveFile=$file" -cp "$node_jar" -version >/dev/null 2>&1; then
            echo "$file"
            return
        fi
    done
    return 1
}

writable_archive_folder() {
    local folder
    for folder in "${archive_folders[@]}"; do
        [[ ! -w $folder ]] || { echo "$folder" && return; }
    done
    return 1
}

# The temporary node must see none of the settings that the variables hold for the real one.
scratch_sluice() {
    env -i "PATH=$PATH" "JAVA_HOME=${JAVA_HOME:-}" "NEW_ARCHIVES=$scratch" "SLUICE_CREDENTIALS_FILE=${key_file:-}" \
        "${self%/*}/sluice" --data "$scratch/data" "$@"
}

# Runs a temporary node on loopback, whose JVM writes the archive when it stops. It runs as the owner of the real node,
# or as root, so it demands keys of the other users of the machine.
write_archive() {
    local folder file key_file='' port=$((20000 + RANDOM % 10000)) call='Action=SendMessage&QueueUrl=warm-up&MessageBody=x'
    if file=$(archives=${node_jar%/*} find_archive); then
        echo "$file is up to date"
        return
    fi
    if ! folder=$(writable_archive_folder); then
        echo "sluice-node: cannot write the class archive into ${node_jar%/*}; run this as its owner" >&2
        return 1
    fi
    echo "writing the class archive, with a temporary node" >&2
    scratch=$(mktemp -d)
    trap 'scratch_sluice down >/dev/null; rm -rf "$scratch"' EXIT
    scratch_sluice up --nodes 1 --port $port --access keys >/dev/null
    scratch_sluice key create warm-up --allow '*' | sed -n 's/.*SLUICE_CREDENTIALS=//p' >"$scratch/key"
    key_file=$scratch/key
    scratch_sluice apply "$launcher/warm-up.yaml" >/dev/null
    scratch_sluice send warm-up x >/dev/null
    { printf 'GET /?%s HTTP/1.0\r\n\r\n' "$call" >&0 && read -rt 10; } <>"/dev/tcp/127.0.0.1/$((port + 1))"
    scratch_sluice down >/dev/null
    [[ $folder == "$archives" ]] || rm -f "$scratch/${cli_archive##*/}" # the command line would not look there
    for file in "$scratch"/*.jsa; do
        [[ -f $file ]] || continue
        chmod 644 "$file"
        cp -p "$file" "$folder/${file##*/}.$$"
        sync "$folder/${file##*/}.$$"
        mv -f "$folder/${file##*/}.$$" "$folder/${file##*/}"
    done
    [[ -f $folder/${node_archive##*/} ]] || { echo "sluice-node: this Java has written no archive" >&2 && return 1; }
    echo "wrote $folder/${node_archive##*/}"
}

# For later starts; this one does not wait. One attempt in ten minutes, however often a node starts.
write_archive_later() {
    local folder
    folder=$(writable_archive_folder) || return 0
    if [[ -z $(find "$folder/archive.begun" -mmin -10 2>/dev/null) ]] && touch "$folder/archive.begun"; then
        (nice -n 19 "$self" --archive-classes </dev/null >/dev/null 2>&1 &)
    fi
}
