# shellcheck shell=bash disable=SC2154 # sluice-node reads this file, after java.bash
# Loads a temporary cluster, whose first node then writes Java's ahead-of-time cache of classes and method profiles.

if ! command -v curl >/dev/null; then
    echo "sluice-node: --train needs curl" >&2
    exit 2
fi
mkdir -p "$archives"
scratch=$(mktemp -d)
port=$((20000 + RANDOM % 10000))
sluice() { "${self%/*}/sluice" --data "$scratch" "$@" >/dev/null; }
trap 'sluice down; rm -r "$scratch"' EXIT

echo "starting a temporary cluster" >&2
sluice --version # builds, if necessary
# C1 alone would collect no profiles.
SLUICE_JVM_OPTS="-XX:TieredStopAtLevel=4 ${SLUICE_JVM_OPTS:-}" NEW_AOT_CACHE=$scratch/cache sluice up --port $port
sluice apply "$launcher/warm-up.yaml"
for kind in queue topic stream; do
    echo "loading a $kind" >&2
    sluice bench $kind --warmup 0 --secs 6 2>/dev/null
done
echo "calling over HTTP" >&2
curl -fsS --no-progress-meter --noproxy '*' --parallel -H 'Content-Type: application/x-amz-json-1.0' \
    -H 'X-Amz-Target: AmazonSQS.SendMessage' -d '{"QueueUrl": "warm-up", "MessageBody": "warm-up"}' \
    "http://127.0.0.1:$((port + 1))/?[1-15000]" >/dev/null

echo "writing $aot_cache" >&2
pid=$(<"$scratch/n1/pid")
kill "$pid"
while [[ $(ps -o stat= -p "$pid") == [^Z]* ]]; do sleep 1; done
chmod 644 "$scratch/cache" # nodes may run as another user
mv "$scratch/cache" "$aot_cache.new"
mv "$aot_cache.new" "$aot_cache"
exit
