package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands.Result;
import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.NodeStarts;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The release, unpacked in an empty folder by an ordinary user without the source tree, runs the demo. */
@Tag("ci")
final class InstallTest {
    @Test
    @Timeout(600)
    void anOrdinaryUserUnpacksTheReleaseAndRunsTheDemo() {
        Launcher launcher = Launcher.forNodes(3, "InstallTest", Map.of());

        Result result = launcher.bash("""
                set -eu
                home=$(mktemp -d)
                trap 'rm -rf "$home"' EXIT
                archive=$("$(dirname "$sluice")/package" --built --output "$home")
                user=()
                if ((EUID == 0)); then
                    chown -R 65534:65534 "$home"
                    user=(setpriv --reuid=65534 --regid=65534 --clear-groups)
                fi
                cat >"$home/as-user" <<'COMMANDS'
                set -eu
                cd "$HOME"
                tar -xzf "$1"
                cd sluice-*/
                trap 'bin/sluice down' EXIT
                bin/sluice up --port "$2"
                bin/sluice demo --secs 5 --rate 100
                [[ -d $HOME/.local/share/sluice/n3/data ]]
                grep -h "node started" "$HOME"/.local/share/sluice/n?/node.log
                echo "installed and shown"
                COMMANDS
                "${user[@]}" env -i HOME="$home" PATH="$PATH" JAVA_HOME="$JAVA_HOME" \\
                    bash "$home/as-user" "$archive" %d
                """.formatted(launcher.port()));

        NodeStarts.addFrom(launcher.data(), result.output());

        assertThat(result.output()).contains("installed and shown");
        assertThat(result.exitCode()).isZero();
    }
}
