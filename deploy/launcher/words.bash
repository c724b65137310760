# shellcheck shell=bash
# The launcher's own verbs, their options, their help texts and the bash completion.
# Sourced by deploy/sluice; nothing here changes a cluster.

readonly own_verbs='up down status logs kill restart pause resume demo'

# Arguments of a launcher verb, besides --data and --help: N is a node number, `=` marks an option with a value.
words_of() {
    case $1 in
        up) echo '--nodes= --port= --access= --tls' ;;
        status) echo '--check --output= -o= --call-timeout= --endpoints= --tls-ca= --tls-cert= --tls-key=' ;;
        logs) echo 'N -f -n=' ;;
        kill | restart | pause | resume) echo 'N' ;;
        demo) echo '--secs= --rate= --drain-secs= --output= -o=' ;;
    esac
}

# Replaces deploy/sluice by the name under which the launcher was called.
in_own_name() { sed "s#deploy/sluice#$called#g"; }

usage() {
    in_own_name <<'USAGE'
usage: deploy/sluice [--data DIR] VERB [ARGUMENTS]

Manage the cluster on this machine:
  up [--nodes 3] [--port 4565] [--tls] [--access keys]
                                build if needed, start stopped nodes, wait until every tablet has a leader
  down                          shut down all nodes cleanly
  status                        show the node processes and the state of the cluster
  logs N [-f]                   show the last lines of node N's log; -f follows the log
  kill N                        kill node N with kill -9
  restart N                     stop node N if it is running, start it, wait until it is ready
  pause N, resume N             freeze node N (SIGSTOP), continue it (SIGCONT)
  demo                          run up, then use a queue, a topic and a stream while a leader is killed

Use a cluster (commands of the client):
  queue, group, send, receive, consume, release, delete, move, dead, schedule, msg, topic, stream, key, compare,
  transfer, drain, add-tablets, await-ready, bench, certs, completion

`deploy/sluice VERB --help` shows the help of a verb and does nothing else.

--data DIR selects the cluster in that directory. Put it before the verb; verbs of the first list also accept it after
the verb. Without --data, these environment variables apply:
  SLUICE_DATA        data directory of the nodes (default: .sluice in the repository; for an installed release
                     ~/.local/share/sluice, or /var/lib/sluice for root)
  SLUICE_ENDPOINTS   gRPC addresses for client commands (default: the nodes in SLUICE_DATA)
  SLUICE_TLS_CA      certificate authorities that the client trusts for SLUICE_ENDPOINTS; for the cluster on this
                     machine, the client uses that cluster's own authority, if it has one
These variables always apply:
  SLUICE_TLS_CERT, SLUICE_TLS_KEY  client certificate and private key for nodes that use TLS
  SLUICE_CREDENTIALS ID:SECRET of an access key for client commands; or set SLUICE_CREDENTIALS_FILE to a file with it
                     (default: the root key of the cluster on this machine, if it requires access keys)
  SLUICE_JVM_OPTS    additional JVM options for nodes, such as -Xmx2g; if an option is repeated, the last one wins
USAGE
}

usage_of() {
    case $1 in
        up) in_own_name <<'USAGE' ;;
usage: deploy/sluice up [--nodes N] [--port P] [--tls] [--access keys] [--data DIR]

Builds if needed, starts the nodes that are not running, and waits until every tablet has a leader. If there is no
cluster yet, creates one with these options:
  --nodes N      number of nodes, 1 to 9 (default: 3)
  --port P       gRPC port of node 1; the other ports follow from it, 10 for each node (default: 4565)
  --tls          use TLS on every port; the certificates are in DIR/tls
  --access keys  accept only calls with an access key; the first key is in DIR/root.key, see `key`
  --data DIR     data directory of the nodes (default: $SLUICE_DATA, or .sluice in the repository)
USAGE
        down) in_own_name <<'USAGE' ;;
usage: deploy/sluice down [--data DIR]

Shuts down all nodes cleanly. Their data is kept; `up` starts them again.
USAGE
        status) in_own_name <<'USAGE' ;;
usage: deploy/sluice status [--data DIR]
       deploy/sluice status [--check] [-o json] [OPTIONS] [--data DIR]

Shows the node processes on this machine and the state of the cluster: which nodes are reachable, which node leads
each tablet, and how many entries each replica is behind. With any of these options, it runs the client's `status`
for scripts, which shows only the state of the cluster and also works with SLUICE_ENDPOINTS:
  --check                  exit with 4 unless every node is reachable and every tablet has a leader
  -o, --output table|json  output format: table for people, json for scripts
  --endpoints HOST:PORT,...  --call-timeout SECONDS  --tls-ca FILE  --tls-cert FILE  --tls-key FILE
USAGE
        logs) in_own_name <<'USAGE' ;;
usage: deploy/sluice logs N [-f] [-n LINES] [--data DIR]

Shows the last lines of node N's log.
  -f        follow the log until interrupted
  -n LINES  number of lines (default: 200)
USAGE
        kill) in_own_name <<'USAGE' ;;
usage: deploy/sluice kill N [--data DIR]

Kills node N with SIGKILL, like a crash.
USAGE
        restart) in_own_name <<'USAGE' ;;
usage: deploy/sluice restart N [--data DIR]

Shuts down node N cleanly if it is running, and starts it. Waits until it is ready if a majority of nodes is running.
USAGE
        pause | resume) in_own_name <<'USAGE' ;;
usage: deploy/sluice pause N [--data DIR]
       deploy/sluice resume N [--data DIR]

pause freezes node N with SIGSTOP; its connections stay open. resume continues it with SIGCONT.
USAGE
        demo) in_own_name <<'USAGE' ;;
usage: deploy/sluice demo [--secs N] [--rate N] [--drain-secs N] [-o json] [--data DIR]

Runs `up`, uses a queue, a topic and a stream, kills the queue's leader, restarts it, and accounts for every message
and record. Exits with 1 if one was lost, if no node was killed, or if the killed node did not come back.
  --secs N        how long to send, in seconds (default: 20)
  --rate N        messages per second (default: 500)
  --drain-secs N  how long to wait for the last messages, in seconds (default: 45)
  -o, --output table|json
USAGE
    esac
}

# Prints the bash completion of the launcher's own verbs; the client's completion script must come before it.
completion_of_own_verbs() {
    local verb
    echo "_sluice_data() { echo \"\${SLUICE_DATA:-$(printf '%q' "$1")}\"; }"
    echo "_sluice_words() {"
    echo "    case \$1 in"
    for verb in $own_verbs; do
        echo "        $verb) echo '$(words_of "$verb") --data= --help' ;;"
    done
    echo "    esac"
    echo "}"
    cat <<'COMPLETION'
# The numbers of the nodes in a directory.
_sluice_nodes() {
    local folder
    for folder in "$1"/n[1-9]; do
        [[ -d $folder ]] && echo "${folder##*/n}"
    done
}
_sluice_launcher() {
    local given=("${COMP_WORDS[@]}") at=$COMP_CWORD data
    data=$(_sluice_data)
    if [[ ${given[1]-} == --data ]] && ((at > 2)); then # before the verb; the client's script knows nothing of it
        data=${given[2]}
        given=("${given[0]}" "${given[@]:3}")
        at=$((at - 2))
    fi
    local verb=${given[1]-} word=${given[at]-} before=${given[at - 1]} known
    known=$(_sluice_words "$verb")
    if [[ $before == --data ]]; then
        COMPREPLY=($(compgen -d -- "$word"))
    elif ((at == 1)) || [[ -z $known ]]; then
        local COMP_WORDS=("${given[@]}") COMP_CWORD=$at COMP_LINE="${given[*]}"
        _complete_sluice "$@"
        ((at > 1)) || COMPREPLY+=($(compgen -W 'up down logs kill restart pause resume help --data' -- "$word"))
    elif [[ " $known " == *" $before= "* ]]; then
        case $before in
            --tls-*) COMPREPLY=($(compgen -f -- "$word")) ;;
            --access) COMPREPLY=($(compgen -W keys -- "$word")) ;;
            -o | --output) COMPREPLY=($(compgen -W 'table json' -- "$word")) ;;
            *) COMPREPLY=() ;;
        esac
    elif [[ $word != -* && $known == 'N '* ]]; then
        COMPREPLY=($(compgen -W "$(_sluice_nodes "$data")" -- "$word"))
    else
        known=${known#N }
        COMPREPLY=($(compgen -W "${known//=/}" -- "$word"))
    fi
}
complete -F _sluice_launcher -o default sluice
COMPLETION
}
