#!/usr/bin/env bash
# Runs the files of `deploy/package all` outside the checkout: packages.sh DIRECTORY HELM
# Needs root. The image's unpacked root stands in for a container and for a Debian machine.
set -euo pipefail
cd "$1"

if [[ ${3:-} != isolated ]]; then
    skopeo --insecure-policy copy --quiet "docker-archive:$(echo sluice-image-*.tar)" oci:oci:sluice
    umoci unpack --image oci:sluice bundle
    # Its own loopback, mounts and processes, which all end with it.
    exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0" "$1" "$2" isolated
fi

readonly root=$PWD/bundle/rootfs helm=$2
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
    "${container[@]}" "$entry" dev --listen 0.0.0.0 --file /opt/sluice/deploy/examples/shop.yaml &
    await http://127.0.0.2:4566/_localstack/health
    [[ $(ss -Hltn | grep -vc 127.0.0.1) == 2 ]] # only the two public ports are open to others
    "${container[@]}" sluice send orders 'through the image'
    "${container[@]}" sluice receive orders
    stop_all
}

chart() {
    local options=(sluice-chart-*.tgz --set 'image.repository=sluice,tlsSecret=tls') names=DNS:shop node key
    "$helm" lint --strict "${options[@]}"
    "$helm" template shop "${options[@]}" >rendered.yaml
    mkdir -p "$root"/{etc/sluice,run/sluice/{keys,tls}}
    sed -n '/^  node.yaml: |/,/^---/s/^    //p' rendered.yaml >"$root/etc/sluice/node.yaml"
    for key in root.key sealing.key; do
        sed -n "s/^  $key: //p" rendered.yaml | base64 -d >"$root/run/sluice/keys/$key"
    done
    for node in 0 1 2; do
        echo "127.0.1.1$node shop-$node.shop-peers.default.svc.cluster.local shop" >>"$root/etc/hosts"
        names+=,DNS:shop-$node.shop-peers.default.svc.cluster.local
    done
    (cd "$root/run/sluice/tls" && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop \
        -addext "subjectAltName=$names" -keyout tls.key -out tls.crt && cp tls.crt ca.crt && chmod a+r tls.key)
    for node in 0 1 2; do
        "${container[@]}" SLUICE_NODE_ID=shop-$node SLUICE_BIND_ADDRESS=127.0.1.1$node SLUICE_JVM_OPTS=-Xmx640m \
            SLUICE_DATA_DIR=/var/lib/sluice/$node "$entry" --config /etc/sluice/node.yaml >"node$node.log" &
    done
    for node in 0 1 2; do await --insecure "https://127.0.1.1$node:4566/readyz"; done
    send_with_new_key /run/sluice/keys/root.key 'through the chart' --endpoints shop:4565 --tls-ca /run/sluice/tls/ca.crt
    stop_all
}

debian_package() {
    rm -r "$root"/{opt,etc,var/lib}/sluice
    chroot "$root" userdel sluice
    cp sluice_*.deb "$root/tmp/sluice.deb"
    chroot "$root" dpkg --install /tmp/sluice.deb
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
chart
debian_package
