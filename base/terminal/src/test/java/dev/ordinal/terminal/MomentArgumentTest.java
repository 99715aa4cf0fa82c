package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MomentArgumentTest {
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-12-27T14:33:00Z"), ZoneOffset.UTC);

  private static final long SEED = Long.getLong("ordinal.seed", 1);

  private static MomentArgument at(String instant) {
    return new MomentArgument.AtTime(Instant.parse(instant));
  }

  private static MomentArgument parse(String text) {
    return MomentArgument.parse(text, CLOCK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-27T13:03:00.000Z",
        "2026-12-27t13:03z",
        "20261227T130300Z",
        "20261227T1403+0100",
        "2026-12-27 14:03 CET",
        " 2026-12-27\t14:03  cet\r\n",
        "2026-12-27 14:03 europe/berlin",
        "2026-12-27 14:03 +01:00",
        "2026-12-27 14:03+0100",
        "2026-12-27T08:03:00-05:00",
        "2026-12-27 18:33 UTC+5:30",
        "2026-12-27T14:03+01:00[Europe/Berlin]",
        "2026-12-27 14:03:00 +0100 CET",
        "2026-12-27T13:03:00,000000000+00:00",
        "2026/12/27 13:03 UTC",
        "2026-12-27 21:03 +0800 CST",
        "Sun Dec 27 13:03:00 UTC 2026",
        "Sun Dec 27 05:03:00 AM PST 2026",
        "Sun 27 Dec 2026 02:03:00\u202fPM CET",
        "Sun Dec 27 10:03:00 -03 2026",
        "Sun, 27 Dec 2026 13:03:00 +0000",
        "Sun Dec 27 14:03:00 2026 +0100",
        "December 27, 2026 8:03am EST",
        "14:03 CET",
        "today 13:03 UTC",
        "yesterday 23:03 -14:00",
        "90m ago",
        "1h30m ago",
        "1 hour 30 minutes ago",
        "5400 s ago",
        "@1798376580"
      })
  void theUsualFormsNameTheSameTime(String text) {
    assertThat(parse(text)).isEqualTo(at("2026-12-27T13:03:00Z"));
  }

  @Test
  void aNumberIsAnOrderIdAlsoAsCommandsPrintIt() {
    assertThat(List.of("1042", "1,042", "order ID 1,042"))
        .allMatch(text -> parse(text).equals(new MomentArgument.AtOrder(1042)));
    assertThat(parse("latest")).isEqualTo(new MomentArgument.Latest());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-12-27 14:03|has no time zone",
        "2026-12-27|has no time of day",
        "2026-12-27 +01:00|has no time of day",
        "2026-12-27 04:03 CST|America/Chicago, America/Havana or Asia/Shanghai",
        "2026-07-01 14:03 CET|Europe/Berlin was at +02:00 then",
        "2026-12-27 14:03 +03:00 Europe/Berlin|Europe/Berlin was at +01:00 then",
        "2026-10-25 02:30 Europe/Berlin|write the offset +02:00 or +01:00",
        "2026-03-29 02:30 Europe/Berlin|skipped that time",
        "2026-12-27 14:03 Europe/Bonn|unknown time zone 'Europe/Bonn'",
        "03/04/2026 14:03 UTC|order of day and month",
        "2026-02-30 14:03 UTC|is not a valid time",
        "2026-12-27 24:03 UTC|is not a valid time",
        "2026-12-27 13:03 PM UTC|the hour 13",
        "Mon Dec 27 13:03:00 UTC 2026|is a sunday",
        "Dec 27 13:03:00 UTC|has no year",
        "2026-12-27 14:40 UTC|is in the future",
        "999999999w ago|before 1970",
        "10m|write '10m ago'",
        "3 months ago|unknown unit 'months'",
        "3M ago|unknown unit 'M'",
        "99999999999999999999|too large",
        "-1|is not a moment",
        "''|is not a moment"
      })
  void aRefusalNamesItsCause(String text, String cause) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void anAbbreviationChoosesInTheRepeatedHour() {
    assertThat(parse("2026-10-25 02:30 CEST")).isEqualTo(at("2026-10-25T00:30:00Z"));
    assertThat(parse("2026-10-25 02:30 CET")).isEqualTo(at("2026-10-25T01:30:00Z"));
  }

  @Test
  void whatDatePrintsOnThisMachineIsNotAmbiguous() {
    String text = "Sun Dec 27 08:00:00 CST 2026";
    assertThat(MomentArgument.parse(text, CLOCK.withZone(ZoneId.of("America/Chicago"))))
        .isEqualTo(at("2026-12-27T14:00:00Z"));
    assertThat(MomentArgument.parse(text, CLOCK.withZone(ZoneId.of("Asia/Shanghai"))))
        .isEqualTo(at("2026-12-27T00:00:00Z"));
  }

  @Test
  void printedTimesAreReadBackAndDamagedOnesAreReadOrRefused() {
    Random random = new Random(SEED);
    List<String> zones = List.of("Europe/Berlin", "America/New_York", "Australia/Sydney");
    List<String> forms =
        List.of(
            "EEE MMM ppd HH:mm:ss zzz uuuu",
            "EEE dd MMM uuuu hh:mm:ss a zzz",
            "uuuu-MM-dd'T'HH:mm:ssxxx'['VV']'",
            "EEE, dd MMM uuuu HH:mm:ss xx");
    for (int i = 0; i < 3000; i++) {
      Instant time = CLOCK.instant().minusSeconds(random.nextInt(300_000_000));
      String text =
          DateTimeFormatter.ofPattern(forms.get(random.nextInt(forms.size())), Locale.US)
              .format(time.atZone(ZoneId.of(zones.get(random.nextInt(zones.size())))));
      assertThat(List.of(parse(text), parse(MomentArgument.text(time))))
          .as("%s with -Dordinal.seed=%d", text, SEED)
          .containsOnly(new MomentArgument.AtTime(time));
      assertReadOrRefused(damaged(i % 4 == 0 ? "1h 30 minutes ago" : text, random));
    }
  }

  private static String damaged(String text, Random random) {
    String alphabet = "0123456789999 :-+/.,@TZamp[(%\u001b\u0661\u00e9";
    StringBuilder damaged = new StringBuilder(text);
    for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
      int at = random.nextInt(damaged.length());
      char next = alphabet.charAt(random.nextInt(alphabet.length()));
      damaged.replace(
          at, at + random.nextInt(3), String.valueOf(next).repeat(1 + random.nextInt(2)));
    }
    return damaged.toString();
  }

  private static void assertReadOrRefused(String text) {
    try {
      var _ = parse(text);
    } catch (IllegalArgumentException refusal) {
      assertThat(refusal.getMessage())
          .as("%s with -Dordinal.seed=%d", text, SEED)
          .matches("'.*' (is|has|does) \\P{Cntrl}*");
    }
  }
}
