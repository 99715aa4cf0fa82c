package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.ClusterMain;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** Runs verbs of {@code ordinal cluster} in this process. */
record ClusterVerbs(String manager) {
  record Result(int code, String out, String err) {}

  Result run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] all =
        Stream.concat(Stream.of(words), Stream.of("--manager", manager)).toArray(String[]::new);
    int code =
        ClusterMain.line().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(all);
    return new Result(code, out.toString(), err.toString());
  }

  /** The output of a verb that succeeds. */
  String out(String... words) {
    Result result = run(words);
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }
}
