package dev.ordinal.cli.undo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedTimesTest {
  @Test
  void aFewRowsKeepTheirExactTimes() {
    List<Long> times = List.of(1L, 1_000_000L, 1_000_001L);
    SharedTimes shared = new SharedTimes();
    times.forEach(_ -> shared.expectRow());

    assertThat(times.stream().map(shared.among(times)::applyAsLong)).isEqualTo(times);
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 4000})
  void manyRowsFitIntoTheLeasesOfOneIdentityAndNoneEndsEarlier(int rowsOfTransaction) {
    Random random = new Random(1);
    SharedTimes shared = new SharedTimes();
    for (int row = 0; row < 100_000; row++) {
      shared.expectRow();
    }
    long leases = 0;
    for (int row = 0; row < 100_000; row += rowsOfTransaction) {
      List<Long> times =
          random.longs(rowsOfTransaction, 1, Duration.ofDays(30).toMillis()).boxed().toList();
      LongUnaryOperator rounding = shared.among(times);
      assertThat(times)
          .allMatch(time -> rounding.applyAsLong(time) >= time)
          .allMatch(time -> rounding.applyAsLong(time) <= time + time / 8);
      leases += times.stream().map(rounding::applyAsLong).distinct().count();
    }

    assertThat(leases).isLessThan(10_000);
  }
}
