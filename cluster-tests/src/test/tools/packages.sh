#!/usr/bin/env bash
# Runs the image and the Debian package of the working directory, which has the image unpacked in `bundle`.
# Needs root. A copy of the image's root stands in for a container and for a Debian machine.
set -euo pipefail

# Its own loopback, mounts and processes, which all end with it.
(($$ == 1)) || exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0"

readonly root=$PWD/machine
cp -a bundle/rootfs "$root"
ip link set lo up
mkdir -p "$root/dev"
mount --rbind /dev "$root/dev"
mount -t proc proc "$root/proc"
echo "127.0.0.1 localhost $(hostname)" >"$root/etc/hosts"
mapfile -t variables < <(jq -r '.process.env[]' bundle/config.json)
container=(chroot "--userspec=$(jq -r '.process.user | "\(.uid):\(.gid)"' bundle/config.json)" "$root" env -i "${variables[@]}")
entry=$(jq -r '.process.args[0]' bundle/config.json)

await() { curl --fail --silent --retry 180 --retry-delay 1 --retry-all-errors --output /dev/null "$@"; }

stop_all() {
    jobs -pr | xargs kill
    wait
}

image() {
    local health
    mapfile -t health < <(tar -xOf sluice-image-*.tar config.json | jq -r '.config.Healthcheck.Test[1:][]')
    if "${container[@]}" "${health[@]}"; then exit 1; fi
    # Docker mounts a tmpfs without the right to execute.
    mount -t tmpfs -o noexec tmpfs "$root/tmp"
    "${container[@]}" "$entry" dev --listen 0.0.0.0 --data /var/lib/sluice --file /opt/sluice/deploy/examples/shop.yaml &
    # The first call that is answered sees the whole file.
    await 'http://127.0.0.2:4566/?Action=ListQueues'
    await --retry 0 'http://127.0.0.2:4566/?Action=GetQueueUrl&QueueName=checkouts'
    "${container[@]}" curl --fail --silent http://localhost:4566/_localstack/health
    timeout 60 bash -c 'until "$@"; do sleep 1; done' - "${container[@]}" "${health[@]}"
    [[ $(ss -Hltn | grep -vc 127.0.0.1) == 2 ]] # only the two public ports are open to others
    "${container[@]}" sluice send orders 'through the image' --endpoints 127.0.0.1:4565
    "${container[@]}" sluice receive orders --endpoints 127.0.0.1:4565
    stop_all
    umount "$root/tmp"
}

debian_package() {
    rm -r "$root"/{opt,var/lib}/sluice
    chroot "$root" userdel sluice
    cp sluice_*.deb "$root/tmp/sluice.deb"
    # This root has Java, but not as a package.
    chroot "$root" dpkg --force-depends --install /tmp/sluice.deb
    [[ -f $root/usr/share/doc/sluice/copyright && -f $root/opt/sluice/lib/node/classes-java25.jsa ]]
    container=(chroot --userspec=sluice:sluice "$root" env -i PATH=/usr/bin:/bin SLUICE_JVM_OPTS=-Xmx640m)
    "${container[@]}" sh -c "$(sed -n 's/^ExecStart=/exec /p' "$root/usr/lib/systemd/system/sluice-node.service")" >unit.log &
    await http://127.0.0.1:4566/readyz
    send_with_new_key /var/lib/sluice/root.key 'through the Debian package' --endpoints 127.0.0.1:4565
    stop_all
    chroot "$root" dpkg --purge sluice
    [[ -f $root/var/lib/sluice/root.key && ! -e $root/opt/sluice ]]
}

# send_with_new_key ROOT_KEY_FILE TEXT OPTION...
send_with_new_key() {
    local sluice=("${container[@]}" SLUICE_CREDENTIALS=test:test sluice)
    "${container[@]}" "SLUICE_CREDENTIALS_FILE=$1" sluice key create app --credentials test:test "${@:3}"
    "${sluice[@]}" queue create orders "${@:3}"
    "${sluice[@]}" send orders "${@:2}"
    "${sluice[@]}" receive orders "${@:3}"
}

image
debian_package
