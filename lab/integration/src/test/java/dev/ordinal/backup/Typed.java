package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The result of {@code ordinal backup}, run in this process. */
record Typed(int code, String out, String err) {
  static Typed backup(Object... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        BackupMain.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(Stream.of(words).map(String::valueOf).toArray(String[]::new));
    return new Typed(code, out.toString(), err.toString());
  }

  /** All that it printed; fails unless it ended with {@code expected}. */
  String endedWith(int expected) {
    assertThat(code).as(out + err).isEqualTo(expected);
    return out + err;
  }

  /** A line of its JSON output; fails unless it succeeded. */
  JsonNode json(int line) {
    endedWith(0);
    return JsonMapper.shared().readTree(out.lines().toList().get(line));
  }
}
