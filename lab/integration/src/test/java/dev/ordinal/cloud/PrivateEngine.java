package dev.ordinal.cloud;

import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.local.HostCommand;
import dev.ordinal.testbed.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A second Docker engine, which a test may stop. It needs root. */
final class PrivateEngine implements AutoCloseable {
  /** Lends its bridge: an engine without one would delete the machine's {@code docker0}. */
  private final TestEngine network = new TestEngine();

  /** The path of a socket must be short. */
  private final Path home = Files.createTempDirectory(Path.of("/tmp"), "ordinal-engine");

  private final ChildProcesses programs;

  PrivateEngine(Path logs) throws IOException {
    programs = new ChildProcesses(logs);
    Files.writeString(home.resolve("daemon.json"), "{}");
    run("containerd", "--config /dev/null --root @/root --state @/state --address @/c.sock");
  }

  /** Starts the daemon, and returns it when it has the image of the tests. */
  Process start() throws IOException {
    String id = docker("network", "inspect", "--format", "{{.Id}}", network.name()).getFirst();
    Process daemon =
        run(
            "dockerd",
            """
            --config-file @/daemon.json --containerd @/c.sock --data-root @/data --exec-root @/run
            --pidfile @/pid --host %s --bridge br-%.12s --ip 127.0.0.1
            --iptables=false --ip6tables=false --ip-forward=false
            """
                .formatted(host(), id));
    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> docker("--host", host(), "version"));
    if (docker("--host", host(), "images", "--quiet").isEmpty()) {
      String archive = home.resolve("image.tar").toString();
      docker("save", "--output", archive, TestEngine.IMAGE);
      docker("--host", host(), "load", "--input", archive);
    }
    return daemon;
  }

  private Process run(String program, String options) throws IOException {
    String line = program + " " + options.replace("@", home.toString());
    return programs.start(program, new ProcessBuilder(line.split("\\s+")));
  }

  /** For {@code DOCKER_HOST}. */
  String host() {
    return "unix://" + home.resolve("docker.sock");
  }

  List<String> running() {
    return docker("--host", host(), "ps", "--quiet");
  }

  @Override
  public void close() {
    try (network) {
      programs.close();
      HostCommand.run("rm", "-rf", home.toString());
    }
  }
}
