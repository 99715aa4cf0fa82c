package dev.ordinal.batch.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.model.Moment;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTimesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * * | 2027-03-27T02:30+01:00 2027-03-28T03:00+02:00 2027-03-29T02:30+02:00
          30 2 * * * | 2027-10-30T02:30+02:00 2027-10-31T02:30+02:00 2027-11-01T02:30+01:00
          30 * * * * | 2027-10-31T02:30+02:00 2027-10-31T02:30+01:00 2027-10-31T03:30+01:00
          30 * * * * | 2027-03-28T01:30+01:00 2027-03-28T03:30+02:00
          0 2,3 * * * | 2027-03-27T03:00+01:00 2027-03-28T03:00+02:00 2027-03-29T02:00+02:00
          0 0 29 2 * | 2027-01-01T00:00+01:00 2028-02-29T00:00+01:00 2032-02-29T00:00+01:00
          0 9 * * mon-fri | 2027-01-01T09:00+01:00 2027-01-04T09:00+01:00
          """)
  void eachTimeComesOnce(String cron, String times) {
    List<Moment> expected =
        Stream.of(times.split(" "))
            .map(text -> new Moment(OffsetDateTime.parse(text).toInstant().toEpochMilli()))
            .toList();
    assertThat(
            Stream.iterate(expected.getFirst(), new CronTimes(cron, "Europe/Berlin")::after)
                .limit(expected.size()))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "* * *, UTC, no cron expression",
    "0 0 30 2 *, UTC, no date",
    "* * * * *, Mars, no time zone"
  })
  void aMistakeIsNamed(String cron, String zone, String message) {
    assertThatThrownBy(() -> new CronTimes(cron, zone).after(new Moment(0)))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @weekly            | true  | 2030-01-06T00:00:00Z
          */90 9 * * SUN-THU | true  | 2030-01-01T09:00:00Z
          0 9 * feb sat-sun  | true  | 2030-02-02T09:00:00Z
          0 9 31 2 5         | true  | 2030-02-01T09:00:00Z
          0 9 */2 * 1        | true  | 2030-01-07T09:00:00Z
          0 9 */2 * 1        | false | 2030-01-01T09:00:00Z
          """)
  void onlyNewSchedulesAreReadAsVixieCronDoes(String cron, boolean isNew, Instant first) {
    Moment start = new Moment(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());
    assertThat(new CronTimes(cron, "UTC", isNew).after(start).millis())
        .isEqualTo(first.toEpochMilli());
  }
}
