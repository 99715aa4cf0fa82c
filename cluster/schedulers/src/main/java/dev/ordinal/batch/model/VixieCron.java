package dev.ordinal.batch.model;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Ints;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cron expression as crontab(5) of Vixie cron defines it, reduced to lists of numbers. The
 * library reads those correctly, but has its own rules for names, steps and the two fields for
 * days.
 *
 * @param dates plain expressions without weekdays, each with the weekdays on which it counts
 */
record VixieCron(List<Dates> dates) {
  private static final Map<String, String> MACROS =
      ImmutableSortedMap.of(
          "@yearly",
          "0 0 1 1 *",
          "@annually",
          "0 0 1 1 *",
          "@monthly",
          "0 0 1 * *",
          "@weekly",
          "0 0 * * 0",
          "@daily",
          "0 0 * * *",
          "@midnight",
          "0 0 * * *",
          "@hourly",
          "0 * * * *");
  private static final Pattern ITEM =
      Pattern.compile("(?:[*?]|(\\w+)(?:-(\\w+))?)(?:/0*([1-9]\\d{0,8}))?");
  private static final Field MINUTE = new Field("minute", 0, 59, List.of());
  private static final Field HOUR = new Field("hour", 0, 23, List.of());
  private static final Field DAY = new Field("day", 1, 31, List.of());
  private static final Field MONTH =
      new Field(
          "month",
          1,
          12,
          Splitter.on(' ').splitToList("jan feb mar apr may jun jul aug sep oct nov dec"));
  private static final Field WEEKDAY =
      new Field("weekday", 0, 7, Splitter.on(' ').splitToList("sun mon tue wed thu fri sat"));

  /** The times of an expression that fall on these weekdays. */
  record Dates(String expression, Set<DayOfWeek> weekdays) {
    Dates(String expression) {
      this(expression, EnumSet.allOf(DayOfWeek.class));
    }
  }

  /** Returns the five fields that a macro such as {@code @daily} stands for, or else the text. */
  static String expanded(String expression) {
    return MACROS.getOrDefault(expression.strip(), expression.strip());
  }

  /** Throws {@link IllegalArgumentException} if the expression is not valid. */
  static VixieCron parse(String expression) {
    List<String> fields = Splitter.onPattern("\\s+").splitToList(expanded(expression));
    if (fields.size() != 5) {
      throw new IllegalArgumentException("write five fields, or one of " + MACROS.keySet());
    }
    String time = MINUTE.list(fields.get(0)) + " " + HOUR.list(fields.get(1));
    String months = MONTH.list(fields.get(3));
    String byDay = String.join(" ", time, DAY.list(fields.get(2)), months, "*");
    Set<DayOfWeek> weekdays =
        WEEKDAY.values(fields.get(4)).mapToObj(DayOfWeek.SUNDAY::plus).collect(Collectors.toSet());
    boolean needsBoth =
        Stream.of(fields.get(2), fields.get(4)).anyMatch(field -> field.matches("[*?].*"));
    return new VixieCron(
        needsBoth
            ? List.of(new Dates(byDay, weekdays))
            : List.of(
                new Dates(byDay), new Dates(String.join(" ", time, "*", months, "*"), weekdays)));
  }

  private record Field(String name, int least, int most, List<String> words) {
    String list(String text) {
      List<String> values = values(text).mapToObj(Integer::toString).toList();
      return values.size() > most - least ? "*" : String.join(",", values);
    }

    IntStream values(String text) {
      return Splitter.on(',').splitToStream(text).flatMapToInt(this::range).sorted().distinct();
    }

    private IntStream range(String text) {
      Matcher item = ITEM.matcher(text);
      if (!item.matches()) {
        throw new IllegalArgumentException(
            "the %s is like 5, 1-5 or */2, not '%s'".formatted(name, text));
      }
      int first = item.group(1) == null ? least : number(item.group(1));
      int step = item.group(3) == null ? 1 : Integer.parseInt(item.group(3));
      boolean isSingle = item.group(1) != null && item.group(3) == null;
      int named = item.group(2) != null ? number(item.group(2)) : isSingle ? first : most;
      int last = equals(WEEKDAY) && named == 0 && first > 0 ? most : named; // Sunday is 0 and 7.
      if (last < first) {
        throw new IllegalArgumentException(
            "the range %s runs backwards; write two".formatted(text));
      }
      return IntStream.iterate(first, value -> value <= last, value -> value + step);
    }

    private int number(String text) {
      int value =
          Objects.requireNonNullElse(
              Ints.tryParse(text), least + words.indexOf(text.toLowerCase(Locale.ROOT)));
      if (value < least || value > most) {
        throw new IllegalArgumentException(
            "the %s is %d to %d, not '%s'".formatted(name, least, most, text));
      }
      return value;
    }
  }
}
