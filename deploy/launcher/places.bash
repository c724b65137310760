# shellcheck shell=bash
# Where things are: in the source tree, or in an unpacked release. Read by deploy/sluice, which sets `root`.

if [[ -d $root/lib/launcher ]]; then
    called=sluice
    self=$root/bin/sluice
    node_jar=$root/lib/node/sluice-node.jar
    cli_jar=$root/lib/client/sluice-cli.jar
    aws_jar=
    # Where the system expects the data of programs: of the machine, or of a user.
    if ((EUID == 0)); then
        usual_data=/var/lib/sluice
    else
        usual_data=${XDG_DATA_HOME:-${HOME:?names no directory for the data; use --data}/.local/share}/sluice
    fi
    archives=$usual_data # of classes; the release itself may be read-only
else
    called=deploy/sluice
    self=$root/deploy/sluice
    node_jar=$root/node/target/sluice-node.jar
    cli_jar=$root/client/target/sluice-cli.jar
    aws_jar=$root/client/aws-bench/target/sluice-aws-bench.jar
    usual_data=$root/.sluice
    archives=$root/node/target
fi
# shellcheck disable=SC2034 # each script that reads this file uses some
readonly called self node_jar cli_jar aws_jar usual_data archives
