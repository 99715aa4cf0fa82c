package dev.ordinal.manager.program;

import com.google.common.base.Suppliers;
import dev.ordinal.manager.json.Times;
import java.io.PrintWriter;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;

/** The option {@code --json} of a verb that reads: a picocli mixin. */
public final class JsonOption {
  /** It writes only ASCII, so that no text of a user can act on a terminal. */
  private static final Supplier<ObjectWriter> WRITER =
      Suppliers.memoize(() -> Times.TEXT.mapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII));

  @SuppressWarnings("NullAway.Init") // picocli sets it before the verb runs
  @Spec(Spec.Target.MIXEE)
  private CommandSpec verb;

  @Option(names = "--json", description = "Print JSON, one object a line.")
  private boolean isOn;

  public boolean isOn() {
    return isOn;
  }

  /** Returns a record as one line. Moments are in ISO 8601, and nulls are left out. */
  public static String line(Object value) {
    return WRITER.get().writeValueAsString(value);
  }

  /** Prints a {@link #line} on the verb's output. */
  public void print(Object value) {
    PrintWriter out = verb.commandLine().getOut();
    out.println(line(value));
    out.flush();
  }

  /** Prints {@code value} if the option is given, and else runs {@code text}. */
  public void printOr(Object value, Runnable text) {
    if (isOn) {
      print(value);
    } else {
      text.run();
    }
  }
}
