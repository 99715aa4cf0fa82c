package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.measure.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The result of the verb. */
record ReplayCommand(int exitCode, String out, String err) {
  static final Path PROJECT = Path.of("../..");

  /** Runs it in this JVM. */
  static ReplayCommand run(Stream<?> words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        ReplayMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(words.map(String::valueOf).toArray(String[]::new));
    return new ReplayCommand(code, out.toString(), err.toString());
  }

  /** Runs it with the launcher's flags. A long replay needs the optimising compiler. */
  static ReplayCommand runInOwnJvm(Path folder, Stream<String> words)
      throws IOException, InterruptedException {
    Path flags = PROJECT.resolve("packaging/scripts/jvm");
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + flags.resolve("quick-warm-up.args"),
            "@" + flags.resolve("replay.args"),
            "-cp",
            System.getProperty("java.class.path"),
            ReplayMain.class.getName());
    java.command().addAll(words.toList());
    Process process = java.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      return new ReplayCommand(process.waitFor(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }

  /** What {@code --json} has printed. */
  Report report() {
    assertThat(exitCode).as(err).isZero();
    return JsonMapper.shared().readValue(out, Report.class);
  }
}
