package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.util.Locale;

/** The value of an option or parameter that is {@code on} or {@code off}. */
public enum Switch {
  ON,
  OFF;

  /** Also takes {@code true}, {@code yes} and {@code 1}, and their opposites. */
  public static Switch parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "on", "true", "yes", "1" -> ON;
      case "off", "false", "no", "0" -> OFF;
      default ->
          throw new IllegalArgumentException(
              "a switch is on or off, not '%s'".formatted(Printable.of(text)));
    };
  }

  /** Parses the value of a flag or tag, where an empty one means off. */
  public static boolean isSet(String text) {
    return !text.isEmpty() && parse(text) == ON;
  }

  /** Returns {@code on} or {@code off}. */
  public static String text(boolean isOn) {
    return isOn ? "on" : "off";
  }
}
