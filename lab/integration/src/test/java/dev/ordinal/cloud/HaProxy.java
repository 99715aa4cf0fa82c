package dev.ordinal.cloud;

import dev.ordinal.local.EndedOnce;
import dev.ordinal.local.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The HAProxy of this machine, with the configuration that the documentation shows. */
final class HaProxy implements AutoCloseable {
  private static final Path SHOWN = Path.of("..", "..", "docs", "containers", "haproxy.cfg");

  private final Process process;
  private final URI front;
  private final EndedOnce end = EndedOnce.by(this::kill);

  private HaProxy(Process process, URI front) {
    this.process = process;
    this.front = front;
  }

  /** Whether there is one; with ORDINAL_HAPROXY=required there has to be. */
  static boolean isHere() {
    if (find().isEmpty() && "required".equals(System.getenv("ORDINAL_HAPROXY"))) {
      throw new IllegalStateException(
          "ORDINAL_HAPROXY=required, but no program haproxy is on the path");
    }
    return find().isPresent();
  }

  private static Optional<Path> find() {
    String path = "/usr/sbin:" + System.getenv().getOrDefault("PATH", "");
    return Arrays.stream(path.split(":"))
        .map(folder -> Path.of(folder).resolve("haproxy"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts the one that {@link #isHere}, which asks the names' server at {@code dnsPort}. */
  static HaProxy start(Path folder, int dnsPort) throws IOException {
    int port = Ports.free(1).getFirst();
    Path configuration = folder.resolve("haproxy.cfg");
    Files.writeString(
        configuration,
        Files.readString(SHOWN)
            .replace(
                "nameserver scheduler 127.0.0.1:7553", "nameserver scheduler 127.0.0.1:" + dnsPort)
            .replace("bind 127.0.0.1:8080", "bind 127.0.0.1:" + port));
    Process process =
        new ProcessBuilder(find().orElseThrow().toString(), "-db", "-f", configuration.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("haproxy.log").toFile())
            .start();
    return new HaProxy(process, URI.create("http://127.0.0.1:" + port));
  }

  URI front() {
    return front;
  }

  private void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** So does the end of this process. */
  @Override
  public void close() {
    end.close();
  }
}
