package dev.ordinal.terminal;

import static java.util.Map.entry;

import dev.ordinal.common.Printable;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The zone of a {@link TypedTime}: an offset, a region, an abbreviation, or an offset with one of
 * the other two. It refuses a local time that does not name exactly one instant.
 *
 * @param id the region, or else the offset
 * @param offset one that was written besides a name
 * @param isDaylight whether an abbreviation means daylight saving time; null for other names
 */
record TypedZone(ZoneId id, @Nullable ZoneOffset offset, @Nullable Boolean isDaylight) {
  private static final String REMEDY =
      "write an offset such as +01:00, a region such as Europe/Berlin, or UTC";

  private static final Pattern OFFSET =
      Pattern.compile("(?i)(?:UTC|GMT)?([+-])(\\d\\d?)(?::?(\\d\\d))?");

  /** By region, its abbreviation for standard time, and then that for daylight saving time. */
  private static final Map<String, List<String>> ABBREVIATIONS =
      Map.ofEntries(
          entry("Europe/London", List.of("GMT", "BST")),
          entry("Europe/Lisbon", List.of("WET", "WEST")),
          entry("Europe/Berlin", List.of("CET", "CEST")),
          entry("Europe/Athens", List.of("EET", "EEST")),
          entry("Europe/Moscow", List.of("MSK")),
          entry("Africa/Johannesburg", List.of("SAST")),
          entry("America/New_York", List.of("EST", "EDT")),
          entry("America/Denver", List.of("MST", "MDT")),
          entry("America/Los_Angeles", List.of("PST", "PDT")),
          entry("America/Anchorage", List.of("AKST", "AKDT")),
          entry("Pacific/Honolulu", List.of("HST")),
          entry("Asia/Hong_Kong", List.of("HKT")),
          entry("Asia/Singapore", List.of("SGT")),
          entry("Asia/Seoul", List.of("KST")),
          entry("Asia/Tokyo", List.of("JST")),
          entry("Australia/Perth", List.of("AWST")),
          entry("Australia/Adelaide", List.of("ACST", "ACDT")),
          entry("Australia/Sydney", List.of("AEST", "AEDT")),
          entry("Pacific/Auckland", List.of("NZST", "NZDT")));

  private static final Map<String, String> AMBIGUOUS =
      Map.of(
          "CST", "America/Chicago, America/Havana or Asia/Shanghai",
          "CDT", "America/Chicago or America/Havana",
          "IST", "Asia/Kolkata, Asia/Jerusalem or Europe/Dublin",
          "AST", "America/Halifax or Asia/Riyadh");

  /** The zone that {@code words} name. The abbreviations of {@code local} mean that zone. */
  static TypedZone of(List<String> words, ZoneId local) {
    List<String> names = new ArrayList<>();
    ZoneOffset offset = null;
    for (String word : words) {
      Matcher written = OFFSET.matcher(word);
      if (offset == null && written.matches()) {
        int sign = written.group(1).equals("-") ? -1 : 1;
        int minutes = written.group(3) == null ? 0 : Integer.parseInt(written.group(3));
        offset =
            ZoneOffset.ofHoursMinutes(sign * Integer.parseInt(written.group(2)), sign * minutes);
      } else {
        names.add(word);
      }
    }
    if (names.size() > 1) {
      throw new IllegalArgumentException(
          "has '%s' where one zone is expected; %s"
              .formatted(Printable.of(String.join(" ", names)), REMEDY));
    }
    if (offset != null
        && (names.isEmpty() || AMBIGUOUS.containsKey(names.getFirst().toUpperCase(Locale.ROOT)))) {
      return new TypedZone(offset, null, null);
    }
    if (names.isEmpty()) {
      throw new IllegalArgumentException("has no time zone; " + REMEDY);
    }
    return named(names.getFirst(), offset, local);
  }

  private static TypedZone named(String name, @Nullable ZoneOffset offset, ZoneId local) {
    String upper = name.toUpperCase(Locale.ROOT);
    if (List.of("Z", "UTC", "GMT").contains(upper)) {
      return new TypedZone(ZoneOffset.UTC, offset, null);
    }
    for (boolean isDaylight : List.of(false, true)) {
      if (TimeZone.getTimeZone(local)
          .getDisplayName(isDaylight, TimeZone.SHORT, Locale.US)
          .equals(upper)) {
        return new TypedZone(local, offset, isDaylight);
      }
    }
    for (Map.Entry<String, List<String>> region : ABBREVIATIONS.entrySet()) {
      if (region.getValue().contains(upper)) {
        return new TypedZone(
            ZoneId.of(region.getKey()), offset, region.getValue().indexOf(upper) == 1);
      }
    }
    if (AMBIGUOUS.containsKey(upper)) {
      throw new IllegalArgumentException(
          "is ambiguous: %s can mean %s; write one of them, or an offset"
              .formatted(upper, AMBIGUOUS.get(upper)));
    }
    return ZoneId.getAvailableZoneIds().stream()
        .filter(region -> region.contains("/") && region.equalsIgnoreCase(name))
        .findFirst()
        .map(region -> new TypedZone(ZoneId.of(region), offset, null))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "has the unknown time zone '%s'; %s".formatted(Printable.of(name), REMEDY)));
  }

  Instant instantOf(LocalDateTime time) {
    List<ZoneOffset> valid = id.getRules().getValidOffsets(time);
    if (valid.isEmpty()) {
      throw new IllegalArgumentException(
          "does not exist: the clocks in %s skipped that time".formatted(id));
    }
    List<ZoneOffset> meant =
        valid.stream()
            .filter(each -> offset == null || offset.equals(each))
            .filter(each ->
                isDaylight == null
                    || isDaylight == id.getRules().isDaylightSavings(time.toInstant(each)))
            .toList();
    if (meant.isEmpty()) {
      throw new IllegalArgumentException(
          ("is ambiguous: %s was at %s then, which is not what the zone says;"
                  + " write only %s or an offset")
              .formatted(id, valid.getFirst(), id));
    }
    if (meant.size() > 1) {
      throw new IllegalArgumentException(
          "is ambiguous: the clocks in %s showed that time twice; write the offset %s or %s"
              .formatted(id, meant.getFirst(), meant.getLast()));
    }
    return time.toInstant(meant.getFirst());
  }
}
