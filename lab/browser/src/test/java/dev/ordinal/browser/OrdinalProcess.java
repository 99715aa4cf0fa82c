package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.local.EndedOnce;
import dev.ordinal.local.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A verb of {@code ordinal} in its own process, on the class path of the tests. */
final class OrdinalProcess implements AutoCloseable {
  private final Process process;
  private final Path output;
  private final EndedOnce end;

  OrdinalProcess(Launcher launcher, Path output, String... words) throws IOException {
    this.output = output;
    this.process =
        new ProcessBuilder(launcher.command(List.of(words)))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    this.end = EndedOnce.by(this::kill);
  }

  /**
   * Writes a launcher into {@code folder}, whose JVMs get {@code flags}. It stands in for the
   * script {@code ordinal}, whose distribution is built after these tests.
   */
  static Launcher launcher(Path folder, String flags) throws IOException {
    Path script = folder.resolve("ordinal");
    String java = ProcessHandle.current().info().command().orElse("java");
    Files.writeString(
        script,
        """
        #!/bin/sh
        case "$1" in
          cloud) main=dev.ordinal.cloud.CloudMain; shift ;;
          console) main=dev.ordinal.console.ConsoleMain; shift ;;
          manager) main=dev.ordinal.manager.ManagerMain; shift ;;
          *) main=dev.ordinal.server.ServerMain ;;
        esac
        export ORDINAL_LAUNCHER="$0" CLASSPATH='%s'
        exec '%s' %s --enable-native-access=ALL-UNNAMED \\
          --sun-misc-unsafe-memory-access=allow "$main" "$@"
        """
            .formatted(System.getProperty("java.class.path"), java, flags));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    return new Launcher(List.of(script.toString()), List.of());
  }

  /** Waits until the process has printed {@code before} and a URL, and returns that. */
  String urlAfter(String before) throws IOException {
    Pattern line = Pattern.compile(Pattern.quote(before) + " (http://\\S+)\\s");
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> !process.isAlive() || line.matcher(Files.readString(output)).find());
    Matcher found = line.matcher(Files.readString(output));
    assertThat(found.find()).as(Files.readString(output)).isTrue();
    return found.group(1);
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  /** The processes that it has started. */
  Stream<ProcessHandle> descendants() {
    return process.descendants();
  }

  /** Kills it and all that it has started. The end of this JVM does so too. */
  @Override
  public void close() {
    end.close();
  }

  private void kill() {
    List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), descendants()).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
