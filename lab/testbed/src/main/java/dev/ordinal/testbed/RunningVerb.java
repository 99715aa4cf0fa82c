package dev.ordinal.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.local.EndedOnce;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A verb of {@code ordinal} in its own process. */
public final class RunningVerb implements AutoCloseable {
  private final Process process;
  private final Path output;
  private final EndedOnce end;

  public RunningVerb(Path output, String... words) throws IOException {
    this(output, Ordinal.command(words));
  }

  public RunningVerb(Path output, ProcessBuilder command) throws IOException {
    this.output = output;
    this.process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    this.end = EndedOnce.by(this::kill);
  }

  /** Waits until the process has printed {@code before} and a URL, and returns that. */
  public String urlAfter(String before) throws IOException {
    Pattern line = Pattern.compile(Pattern.quote(before) + " (http://\\S+)\\s");
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> !process.isAlive() || line.matcher(Files.readString(output)).find());
    Matcher found = line.matcher(Files.readString(output));
    assertThat(found.find()).as(Files.readString(output)).isTrue();
    return found.group(1);
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** The processes that it has started. */
  public Stream<ProcessHandle> descendants() {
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
