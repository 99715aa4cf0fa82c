package dev.ordinal.replay.source;

import com.google.common.base.Strings;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalQuery;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the times of one file, as Slurm or a spreadsheet writes them. Whether {@code 03/04/2026}
 * is in March follows from the file's other dates.
 */
final class FileDates {
  private static final Pattern MOMENT =
      Pattern.compile("(?i)(.{6,30}?)(?:T|,? )(\\d\\d?:\\d\\d[\\d:.]*) ?([AP]M)?");
  private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)[/-](\\d\\d?)[/-]\\d.*");
  private static final int MONTHS = 12;

  /** These formats get a date with blanks between its parts. */
  private static final List<DateTimeFormatter> CLEAR =
      formats("uuuu M d", "d [MMMM][MMM] [uuuu][uu]", "[MMMM][MMM] d [uuuu][uu]");

  private static final List<DateTimeFormatter> DAY_FIRST = formats("d M [uuuu][uu]");
  private static final List<DateTimeFormatter> MONTH_FIRST = formats("M d [uuuu][uu]");
  private static final List<DateTimeFormatter> TIMES = formats("H:mm[:ss]", "h:mm[:ss]a");

  private boolean hasDayFirst;
  private boolean hasMonthFirst;

  /** Takes all times of the file. */
  FileDates(Stream<String> all) {
    all.map(YEAR_LAST::matcher)
        .filter(Matcher::matches)
        .forEach(parts -> {
          hasDayFirst |= Integer.parseInt(parts.group(1)) > MONTHS;
          hasMonthFirst |= Integer.parseInt(parts.group(2)) > MONTHS;
        });
  }

  /**
   * Returns seconds since 1970. A time counts as UTC, as only differences matter.
   *
   * @throws IllegalArgumentException with what the text should be
   */
  long seconds(String text) {
    if (text.matches("\\d{1,10}")) {
      return Long.parseLong(text);
    }
    Matcher parts = MOMENT.matcher(text.replaceAll("\\h+", " "));
    if (!parts.matches()) {
      throw unknown();
    }
    String date = parts.group(1);
    String time = parts.group(2).replaceFirst("\\.\\d*$", "") + Strings.nullToEmpty(parts.group(3));
    return parse(date.replaceAll("[-/., ]+", " "), formatsOf(date), LocalDate::from)
        .toEpochSecond(parse(time, TIMES, LocalTime::from), ZoneOffset.UTC);
  }

  private List<DateTimeFormatter> formatsOf(String date) {
    Matcher parts = YEAR_LAST.matcher(date);
    if (!parts.matches()) {
      return date.matches("\\d\\d?\\. ?\\d.*") ? DAY_FIRST : CLEAR;
    } else if (hasDayFirst == hasMonthFirst
        && Integer.parseInt(parts.group(1)) != Integer.parseInt(parts.group(2))) {
      throw new IllegalArgumentException(
          "a time such as 2026-03-01T09:30:00, because this date is ambiguous: "
              + (hasDayFirst
                  ? "the file has dates with the day first, and others with the month first"
                  : "no date of the file shows whether the day or the month comes first"));
    }
    return hasDayFirst ? DAY_FIRST : MONTH_FIRST;
  }

  private static <T> T parse(String text, List<DateTimeFormatter> formats, TemporalQuery<T> type) {
    for (DateTimeFormatter format : formats) {
      try {
        return format.parse(text, type);
      } catch (DateTimeParseException _) {
        // The next format may fit.
      }
    }
    throw unknown();
  }

  private static IllegalArgumentException unknown() {
    return new IllegalArgumentException(
        "a time such as 2026-03-01T09:30:00, or seconds since 1970");
  }

  private static List<DateTimeFormatter> formats(String... patterns) {
    return Stream.of(patterns)
        .map(pattern ->
            new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT))
        .toList();
  }
}
