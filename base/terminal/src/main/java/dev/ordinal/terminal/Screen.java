package dev.ordinal.terminal;

import java.io.Console;
import java.util.function.Supplier;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The terminal that people read, if there is one. */
public final class Screen {
  /** The width of an output that is no terminal. */
  public static final int UNLIMITED = Integer.MAX_VALUE;

  private static final ScopedValue<Integer> CALLER_COLUMNS = ScopedValue.newInstance();

  private Screen() {}

  /** Runs a verb for a remote caller, whose terminal counts in place of this process's. */
  public static <T> T runForCaller(int columns, Supplier<T> verb) {
    return ScopedValue.where(CALLER_COLUMNS, columns).call(verb::get);
  }

  @SuppressWarnings("SystemConsoleNull") // its contract still allows null
  public static boolean isThere() {
    if (CALLER_COLUMNS.isBound()) {
      return CALLER_COLUMNS.get() != UNLIMITED;
    }
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** The terminal's width; unlimited without a terminal. */
  public static int columns() {
    if (CALLER_COLUMNS.isBound()) {
      return CALLER_COLUMNS.get();
    }
    return isThere() ? new UsageMessageSpec().autoWidth(true).width() : UNLIMITED;
  }

  /** {@code text} in red on a terminal, unless NO_COLOR is set. */
  public static String alarm(String text) {
    return isThere() && Ansi.AUTO.enabled()
        ? Style.on(Style.fg_red) + text + Style.off(Style.fg_red)
        : text;
  }
}
