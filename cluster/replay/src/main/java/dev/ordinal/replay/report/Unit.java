package dev.ordinal.replay.report;

import java.util.Locale;

/** How a figure is written. */
enum Unit {
  COUNT,
  DECIMAL,
  PERCENT,
  SECONDS;

  private static final int MINUTE = 60;
  private static final int HOUR = 60 * MINUTE;
  private static final int DAY = 24 * HOUR;

  String text(double value) {
    return switch (this) {
      case COUNT -> String.format(Locale.ROOT, "%,.0f", value);
      case DECIMAL -> String.format(Locale.ROOT, "%,.1f", value);
      case PERCENT -> DECIMAL.text(value) + " %";
      case SECONDS -> time(value);
    };
  }

  private static String time(double seconds) {
    if (seconds < 2 * MINUTE) {
      return DECIMAL.text(seconds) + " s";
    } else if (seconds < 2 * HOUR) {
      return DECIMAL.text(seconds / MINUTE) + " min";
    }
    return seconds < 2 * DAY
        ? DECIMAL.text(seconds / HOUR) + " h"
        : DECIMAL.text(seconds / DAY) + " d";
  }
}
