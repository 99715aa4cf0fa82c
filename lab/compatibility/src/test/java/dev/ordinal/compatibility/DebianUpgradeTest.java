package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How the package's postinst restarts the replicas a, b and c. Scripts stand for systemd and for
 * {@code ordinal ready}; files in the folder say how a replica behaves.
 */
class DebianUpgradeTest {
  @TempDir private Path folder;

  @BeforeEach
  void install() throws IOException {
    String postinst =
        Files.readString(Page.PROJECT.resolve("packaging/release/debian/control/postinst"))
            .replace("/run/systemd/system", folder.toString())
            .replace("/usr/lib/ordinal/config/learn", "true")
            .replace("/etc/systemd/system", folder.toString())
            .replace("/var/lib/ordinal-node/run", folder.toString())
            .replace("/var/lib/ordinal", folder.toString());
    Files.writeString(folder.resolve("postinst"), postinst);
    Files.createFile(folder.resolve("events"));
    script("getent", "");
    script("sleep", "");
    script("deb-systemd-invoke", "echo \"$1 $2\" >>events");
    script(
        "systemctl",
        """
        case "$*" in
          *daemon-reload | try-restart*) ;;
          *--state=active*) printf 'ordinal@%s.service loaded\\n' a b c ;;
          *--state=failed*) cat failed 2>/dev/null ;;
          is-active*ordinal-node*) [ -e node.runs ] ;;
          is-active*) [ ! -e "$3.ends" ] ;;
          is-enabled*) echo enabled ;;
          --quiet*) echo "$2 $3" >>events ;;
          *) exit 64 ;;
        esac
        """);
    // Every replica is ready at the second question.
    script(
        "ordinal",
        """
        if [ "$2" = prepare-stop ]; then [ ! -e node.needed ]; exit; fi
        if [ "$1" = node ]; then name=node; else name=$(basename "$3" .conf); fi
        [ -e "$name.asked" ] || { touch "$name.asked"; exit 1; }
        [ ! -e "$name.hangs" ] || { echo 'no leader is known'; exit 1; }
        echo "ready $name" >>events
        """);
  }

  private void script(String name, String body) throws IOException {
    Program.script(folder.resolve(name), body);
  }

  private String upgrade(int code) throws IOException, InterruptedException {
    ProcessBuilder postinst = Program.of(folder, "sh", "postinst", "configure", "0.2.0");
    postinst.environment().merge("PATH", folder + ":", (usual, own) -> own + usual);
    return Program.run(code, postinst);
  }

  private List<String> events() throws IOException {
    return Files.readAllLines(folder.resolve("events"));
  }

  @Test
  void eachReplicaIsReadyBeforeTheNextRestarts() throws Exception {
    upgrade(0);
    assertThat(String.join(", ", events()))
        .isEqualTo(
            "restart ordinal@a.service, ready a, restart ordinal@b.service, ready b,"
                + " restart ordinal@c.service, ready c");
  }

  @Test
  void aRunningNodeRestartsAndMustBecomeReady() throws Exception {
    Files.createFile(folder.resolve("node.runs"));
    upgrade(0);
    assertThat(events()).endsWith("restart ordinal-node.service", "ready node");

    Files.createFile(folder.resolve("node.hangs"));
    assertThat(upgrade(1)).contains("ordinal-node.service is not ready", "no leader is known");
  }

  @Test
  void aServerThatTheMajorityNeedsKeepsRunning() throws Exception {
    Files.createFile(folder.resolve("node.runs"));
    Files.createFile(folder.resolve("node.needed"));
    assertThat(upgrade(1))
        .contains("could stop the store", "dpkg --configure ordinal; ordinal node start");
    assertThat(events()).noneMatch(event -> event.contains("node"));
  }

  @Test
  void theUnitOfAnArchiveGivesWay() throws Exception {
    Path unit = Files.writeString(folder.resolve("ordinal-node.service"), "ExecStart=\"/opt/o\"\n");
    upgrade(0);
    assertThat(unit).doesNotExist();
    assertThat(events()).startsWith("disable ordinal-node.service", "enable ordinal-node.service");
  }

  @Test
  void aNodeThatStoppedWithTheRemovalOfThePackageStartsOnce() throws Exception {
    Files.createFile(folder.resolve("uninstalled"));
    upgrade(0);
    upgrade(0);
    assertThat(events()).containsOnlyOnce("start ordinal-node.service");
  }

  @Test
  void aReplicaThatEndsStopsTheUpgrade() throws Exception {
    Files.createFile(folder.resolve("ordinal@b.service.ends"));
    assertThat(upgrade(1)).contains("ordinal@b.service ended", "dpkg --configure ordinal");
    assertThat(events()).last().isEqualTo("restart ordinal@b.service");
  }

  @Test
  void aReplicaThatIsNeverReadyStopsTheUpgrade() throws Exception {
    Files.createFile(folder.resolve("a.hangs"));
    assertThat(upgrade(1)).contains("ordinal@a.service is not ready", "no leader is known");
    assertThat(events()).containsExactly("restart ordinal@a.service");
  }

  @Test
  void aSecondAttemptRestartsNothingWhileAReplicaIsDown() throws Exception {
    Files.writeString(folder.resolve("failed"), "ordinal@d.service loaded failed\n");
    assertThat(upgrade(1)).contains("ordinal@d.service is not running");
    assertThat(events()).isEmpty();
  }
}
