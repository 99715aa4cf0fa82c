package dev.ordinal.bench.faults;

import com.google.common.collect.MoreCollectors;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.local.Launcher;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A {@link Probe} in a JVM of its own, which shares no thread or garbage collector with the
 * neighbours. It answers each line of input with a report, and ends with its input.
 */
final class ProbeProcess implements AutoCloseable {
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-Xmx128m",
          "-XX:TieredStopAtLevel=1",
          "-Xlog:disable",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private final Process process;
  private final BufferedWriter questions;
  private final BufferedReader answers;

  ProbeProcess(FaultedStore system, @Nullable Certificates tls) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(system.name()));
    if (tls != null) {
      arguments.add(tls.folder().toString());
    }
    List<String> command =
        Launcher.ofThisJvm(ProbeProcess.class.getName(), JVM_OPTIONS).command(arguments);
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    questions = process.outputWriter();
    answers = process.inputReader();
  }

  /** As {@link Probe#report}. */
  Probe.Report report(Duration limit) throws IOException {
    questions.append(limit.toString()).append('\n').flush();
    String answer = answers.readLine();
    if (answer == null) {
      throw new SystemFailure("the probe has ended; its error is above");
    }
    return JsonMapper.shared().readValue(answer, Probe.Report.class);
  }

  @Override
  public void close() {
    var _ = process.destroyForcibly().onExit().join();
  }

  /** The arguments are the store's name and, for TLS, the folder of the certificates. */
  static void main(String[] arguments) throws InterruptedException {
    FaultedStore system =
        FaultedStore.all().stream()
            .filter(each -> each.name().equals(arguments[0]))
            .collect(MoreCollectors.onlyElement());
    Certificates tls = arguments.length > 1 ? new Certificates(Path.of(arguments[1])) : null;
    Probe probe = new Probe(system.connect(FaultedStore.ClientSetup.light(tls)));
    for (String limit = IO.readln(); limit != null; limit = IO.readln()) {
      IO.println(JsonMapper.shared().writeValueAsString(probe.report(Duration.parse(limit))));
    }
    System.exit(0);
  }
}
