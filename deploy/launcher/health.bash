# shellcheck shell=bash
# sluice-node --health [live]: reads the file that a running node rewrites every two seconds.

if [[ -z ${SLUICE_HEALTH_FILE:-} || ${2:-live} != live ]]; then
    echo "usage: sluice-node --health [live], with SLUICE_HEALTH_FILE set as for the node" >&2
    exit 64
fi
if ! read -r written state 2>/dev/null <"$SLUICE_HEALTH_FILE" || (($(date +%s) - written > 15)); then
    echo "not live: no node has written $SLUICE_HEALTH_FILE for 15 seconds"
    exit 1
fi
echo "$state"
[[ $state == ready || ${2:-} == live ]] || exit 1
exit 0
