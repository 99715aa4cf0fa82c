package dev.ordinal.agent.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A test's share of the Docker engine. Closing it removes its network, and the containers and
 * volumes that have {@link #name} in theirs. So use that name for families and lasting volumes.
 */
public final class TestEngine implements AutoCloseable {
  /** An image with busybox, which the engine must have: tests pull from no outside registry. */
  public static final String IMAGE = System.getenv().getOrDefault("ORDINAL_BASE", "busybox");

  private final String name = "ordinal-test-" + UUID.randomUUID().toString().substring(0, 8);

  /** Skips the test unless an engine is required. */
  public TestEngine() {
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_DOCKER")),
        "skipped: needs an engine and an image with busybox; see CONTRIBUTING.md");
    docker("network", "create", name);
  }

  public String name() {
    return name;
  }

  /** A runtime on the test's network that stops containers within a second. */
  public DockerRuntime runtime(ImagePull pull, Path folder) {
    return new DockerRuntime(Optional.of(name), Duration.ofSeconds(1), pull, folder);
  }

  /** Runs the Docker client, and returns the lines of its output. */
  public static List<String> docker(String... arguments) {
    List<String> command = Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList();
    try {
      Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
      String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(client.onExit().join().exitValue()).as("%s: %s", command, said).isZero();
      return said.lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The names of the test's containers, running or not. */
  public List<String> containers() {
    return docker("ps", "--all", "--format", "{{.Names}}", "--filter", "name=" + name);
  }

  public List<String> volumes() {
    return docker("volume", "ls", "--quiet", "--filter", "name=" + name);
  }

  @Override
  public void close() {
    // Docker refuses these calls while it is still removing a container for an agent.
    await().atMost(Duration.ofMinutes(1)).untilAsserted(this::removeAll);
  }

  private void removeAll() {
    containers().forEach(container -> docker("rm", "--force", "--volumes", container));
    docker("ps", "--all", "--quiet", "--filter", "network=" + name)
        .forEach(trial -> docker("rm", "--force", "--volumes", trial));
    volumes().forEach(volume -> docker("volume", "rm", volume));
    docker("network", "rm", name);
  }
}
