package dev.ordinal.simulation;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.LongFunction;

/**
 * The smallest violation that a sweep of this many seeds comes to: its command on the first line,
 * then what that prints. Made by name, in the class loader of a mutant.
 */
public final class SmallestCheck implements LongFunction<String> {
  /** For the loader. */
  public SmallestCheck() {}

  @Override
  public String apply(long seeds) {
    SweepReport report = Sweep.run(Recipe.seeds(1, seeds), 1, _ -> {});
    String command = report.smallest().getFirst().recipe().command();
    StringWriter out = new StringWriter();
    PrintWriter err = new PrintWriter(new StringWriter());
    SimMain.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(err)
        .execute(command.replace("./ordinal sim ", "").split(" "));
    return command + System.lineSeparator() + out;
  }
}
