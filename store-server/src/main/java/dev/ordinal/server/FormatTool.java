package dev.ordinal.server;

import dev.ordinal.terminal.CommandLines;
import java.io.PrintWriter;
import java.util.spi.ToolProvider;

/** {@code ordinal format} as a tool, which a program can run without starting another JVM. */
public final class FormatTool implements ToolProvider {
  @Override
  public String name() {
    return "ordinal-format";
  }

  @Override
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    return CommandLines.of(new FormatCommand(), new ServerFailures())
        .setOut(out)
        .setErr(err)
        .execute(arguments);
  }
}
