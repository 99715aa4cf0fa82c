package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/operate/start-a-store.md, typed on three hosts: network namespaces with the
 * addresses of the page, on a bridge in a fourth.
 */
@Tag("long")
@Tag("manual")
class SecuredStoreIT {
  private static final Path PAGE = Path.of("..", "docs", "operate", "start-a-store.md");
  private static final Pattern BLOCK =
      Pattern.compile("^```(\\w*)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final int HOSTS = 3;

  private final String name = "ordinal-%d-".formatted(ProcessHandle.current().pid());
  private final List<Process> servers = new ArrayList<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void whatThePageSaysStartsAStoreThatRefusesPlaintext() throws Exception {
    assumeTrue(
        "root".equals(System.getProperty("user.name")) && Files.exists(Path.of("/usr/sbin/ip")),
        "skipped: only root with the program ip makes network namespaces");
    // A block with a language shows output.
    List<String> blocks =
        BLOCK
            .matcher(Files.readString(PAGE))
            .results()
            .filter(block -> block.group(1).isEmpty())
            .map(block -> block.group(2))
            .toList();
    Ordinal.linkInto(folder);
    try {
      connectHosts();
      run(1, blocks.get(0));
      for (int host = 1; host <= HOSTS; host++) {
        servers.add(start(host, ofNode(host, blocks.get(1))));
      }
      await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> start(1, blocks.get(2) + "./ordinal put greeting hello").waitFor() == 0);
      assertThat(start(2, blocks.get(2) + "unset ORDINAL_TLS_CERT; ./ordinal status").waitFor())
          .as("without a certificate")
          .isNotZero();
      assertThat(Files.readString(folder.resolve("host-2.log"))).contains("takes only TLS");
    } finally {
      for (Process server : servers) {
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly().waitFor();
      }
      for (int host = 0; host <= HOSTS; host++) {
        int _ = new ProcessBuilder("ip", "netns", "delete", name + host).start().waitFor();
      }
    }
  }

  /** "With its own number and certificate". */
  private static String ofNode(int node, String commands) {
    return commands
        .replace("--node 1", "--node " + node)
        .replace("certs/10.0.0.1.pem", "certs/10.0.0.%d.pem".formatted(node));
  }

  private void connectHosts() throws Exception {
    StringBuilder commands = new StringBuilder("set -e\n");
    commands.append("ip netns add %s0\nip -n %s0 link add hub type bridge\n".formatted(name, name));
    commands.append("ip -n %s0 link set hub up\n".formatted(name));
    for (int host = 1; host <= HOSTS; host++) {
      commands.append(
          """
          ip netns add %1$s%2$d
          ip -n %1$s0 link add to%2$d type veth peer name eth0 netns %1$s%2$d
          ip -n %1$s0 link set to%2$d master hub up
          ip -n %1$s%2$d address add 10.0.0.%2$d/24 dev eth0
          ip -n %1$s%2$d link set eth0 up
          ip -n %1$s%2$d link set lo up
          """
              .formatted(name, host));
    }
    assertEnds(started("connect", List.of("bash", "-c", commands.toString())), "connect");
  }

  private void run(int host, String commands) throws Exception {
    assertEnds(start(host, commands), "host-" + host);
  }

  private void assertEnds(Process process, String output) throws Exception {
    assertThat(process.waitFor()).as(() -> folder.resolve(output + ".log").toString()).isZero();
  }

  /** In a namespace for files too, where this host has a /var/lib of its own. */
  private Process start(int host, String commands) throws IOException {
    Path files = Files.createDirectories(folder.resolve("host-" + host));
    String script = "set -e\nmount --bind '%s' /var/lib\n%s".formatted(files, commands);
    return started(
        "host-" + host, List.of("ip", "netns", "exec", name + host, "bash", "-c", script));
  }

  private Process started(String output, List<String> command) throws IOException {
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().putAll(Ordinal.variables());
    return process
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(output + ".log").toFile()))
        .start();
  }
}
