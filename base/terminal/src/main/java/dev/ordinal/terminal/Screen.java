package dev.ordinal.terminal;

import java.io.Console;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The terminal that people read, if there is one. */
public final class Screen {
  private Screen() {}

  @SuppressWarnings("SystemConsoleNull") // its contract still allows null
  public static boolean isThere() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** The terminal's width; unlimited without a terminal. */
  public static int columns() {
    return isThere() ? new UsageMessageSpec().autoWidth(true).width() : Integer.MAX_VALUE;
  }

  /** {@code text} in red on a terminal, unless NO_COLOR is set. */
  public static String alarm(String text) {
    return isThere() && Ansi.AUTO.enabled()
        ? Style.on(Style.fg_red) + text + Style.off(Style.fg_red)
        : text;
  }
}
