package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.measure.Report;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The result of the verb, run in this JVM. */
record ReplayCommand(int exitCode, String out, String err) {
  static final Path PROJECT = Path.of("../..");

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

  /** What {@code --json} has printed. */
  Report report() {
    assertThat(exitCode).as(err).isZero();
    return JsonMapper.shared().readValue(out, Report.class);
  }
}
