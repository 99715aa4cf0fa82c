package dev.ordinal.terminal;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a time as people and programs write it. It takes the time of day, the date and the weekday
 * out of the text, in any order. What remains must be the zone.
 *
 * <p>The message of an {@link IllegalArgumentException} continues a sentence about the text.
 */
final class TypedTime {
  private static final Pattern EPOCH_SECONDS = Pattern.compile("@(\\d{1,12})");
  private static final Pattern SIGN_OR_AGO = Pattern.compile("(?i)^-| ago$");
  private static final Pattern ISO_DATE =
      Pattern.compile("(?<!\\d)(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)(?!\\d)(?:[Tt_](?=\\d))?");
  private static final Pattern ISO_BASIC =
      Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)[Tt](\\d\\d)(\\d\\d)(\\d\\d)?");
  private static final Pattern LOCAL_DATE = Pattern.compile("\\d\\d?[./-]\\d\\d?[./-]\\d{2,4}");
  private static final Pattern TIME_OF_DAY =
      Pattern.compile(
          "(?i)(?<![\\d+:-])(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)?(?![\\d:])"
              + "(?: ?([ap]m)\\b)?");

  private final Clock clock;
  private String rest;
  private final List<String> words = new ArrayList<>();

  private TypedTime(String text, Clock clock) {
    this.rest = text;
    this.clock = clock;
  }

  /** {@code text} has single spaces between its words. */
  static Instant parse(String text, Clock clock) {
    Matcher seconds = EPOCH_SECONDS.matcher(text);
    if (seconds.matches()) {
      return Instant.ofEpochSecond(Long.parseLong(seconds.group(1)));
    }
    Matcher basic = ISO_BASIC.matcher(text);
    if (basic.find()) {
      return parse(
          basic.replaceFirst("$1-$2-$3T$4:$5" + (basic.group(6) == null ? "" : ":$6")), clock);
    }
    String amounts = SIGN_OR_AGO.matcher(text).replaceAll("");
    Optional<Duration> span = Durations.sum(amounts);
    if (span.isPresent()) {
      if (!text.toLowerCase(Locale.ROOT).endsWith(" ago") || text.startsWith("-")) {
        throw new IllegalArgumentException("is not a moment; write '%s ago'".formatted(amounts));
      }
      return clock.instant().minus(span.get());
    }
    try {
      return new TypedTime(text, clock).instant();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("is not a valid time: " + e.getMessage(), e);
    }
  }

  private Instant instant() {
    MatchResult isoDate = take(ISO_DATE);
    if (isoDate == null && LOCAL_DATE.matcher(rest).find()) {
      throw new IllegalArgumentException(
          "has a date whose order of day and month is ambiguous; write it as 2026-12-27");
    }
    MatchResult time = take(TIME_OF_DAY);
    if (time == null) {
      throw new IllegalArgumentException(
          isoDate == null
              ? "is not a moment; write " + MomentArgument.FORMS
              : "has no time of day; add one and a zone, as in '2026-12-27 14:03 CET'");
    }
    Pattern.compile("[^ ,()\\[\\]]+").matcher(rest).results().forEach(w -> words.add(w.group()));
    DayOfWeek weekday = takeName(DayOfWeek.values());
    LocalDate written =
        isoDate == null
            ? takeNamedDate()
            : LocalDate.of(number(isoDate, 1), number(isoDate, 2), number(isoDate, 3));
    boolean isYesterday = written == null && takeWord("yesterday") != null;
    if (written == null && !isYesterday) {
      var _ = takeWord("today");
    }
    TypedZone zone = TypedZone.of(words, clock.getZone());
    LocalDate date = written != null ? written : today(zone.id()).minusDays(isYesterday ? 1 : 0);
    if (weekday != null && weekday != date.getDayOfWeek()) {
      throw new IllegalArgumentException(
          "has the wrong weekday: %s is a %s"
              .formatted(date, date.getDayOfWeek().name().toLowerCase(Locale.ROOT)));
    }
    return zone.instantOf(date.atTime(timeOfDay(time)));
  }

  private LocalDate today(ZoneId zone) {
    return LocalDate.ofInstant(clock.instant(), zone);
  }

  private static LocalTime timeOfDay(MatchResult time) {
    int hour = number(time, 1);
    String half = time.group(5);
    if (half != null) {
      if (hour < 1 || hour > 12) {
        throw new IllegalArgumentException("has the hour %d with %s".formatted(hour, half));
      }
      hour = hour % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0);
    }
    String fraction = time.group(4) == null ? "" : time.group(4);
    int nanos = Integer.parseInt((fraction + "000000000").substring(0, 9));
    return LocalTime.of(hour, number(time, 2), number(time, 3), nanos);
  }

  /** A date with the name of its month; null if there is none. */
  private @Nullable LocalDate takeNamedDate() {
    Month month = takeName(Month.values());
    if (month == null) {
      return null;
    }
    String day = takeWord("\\d\\d?");
    String year = takeWord("\\d{4}");
    if (day == null || year == null) {
      throw new IllegalArgumentException("has no " + (day == null ? "day" : "year"));
    }
    return LocalDate.of(Integer.parseInt(year), month, Integer.parseInt(day));
  }

  /** Takes an English name, in full or as its first three letters. */
  private <E extends Enum<E>> @Nullable E takeName(E[] names) {
    for (E each : names) {
      if (takeWord(each.name() + "|" + each.name().substring(0, 3)) != null) {
        return each;
      }
    }
    return null;
  }

  private @Nullable String takeWord(String regex) {
    Pattern pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    for (int i = 0; i < words.size(); i++) {
      if (pattern.matcher(words.get(i)).matches()) {
        return words.remove(i);
      }
    }
    return null;
  }

  private @Nullable MatchResult take(Pattern pattern) {
    Matcher found = pattern.matcher(rest);
    if (!found.find()) {
      return null;
    }
    rest = rest.substring(0, found.start()) + " " + rest.substring(found.end());
    return found.toMatchResult();
  }

  /** 0 if the group is absent. */
  private static int number(MatchResult match, int group) {
    return match.group(group) == null ? 0 : Integer.parseInt(match.group(group));
  }
}
