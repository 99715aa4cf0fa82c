package dev.ordinal.consensus.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.RequestAnswer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FreshnessTest {
  private static final RequestAnswer.ReadableAt OLD = new RequestAnswer.ReadableAt(7, 70);
  private static final RequestAnswer.ReadableAt NEW = new RequestAnswer.ReadableAt(8, 80);

  private final AtomicLong monotonicMillis = new AtomicLong(-5);
  private final AtomicLong wallMillis = new AtomicLong(1_000_000);
  private final Freshness freshness =
      new Freshness(
          new Clocks(() -> TimeUnit.MILLISECONDS.toNanos(monotonicMillis.get()), wallMillis::get));

  @Test
  void aWordIsAsOldAsItsQuestion() {
    Clocks.Moment asked = freshness.now();
    pass(100);
    freshness.confirmed(asked, OLD);
    assertThat(within(Duration.ofMillis(102))).isEqualTo(OLD);
    assertThat(within(Duration.ofMillis(100))).isNull();
  }

  @Test
  void theYoungestQuestionCountsWhicheverIsAnsweredFirst() {
    Clocks.Moment first = freshness.now();
    pass(50);
    Clocks.Moment second = freshness.now();
    freshness.confirmed(second, NEW);
    freshness.confirmed(first, OLD);
    assertThat(within(Duration.ofMillis(10))).isEqualTo(NEW);
  }

  @Test
  void aMachineAgesWhileItIsSuspended() {
    freshness.confirmed(freshness.now(), OLD);
    wallMillis.addAndGet(5_000);
    assertThat(within(Duration.ofSeconds(5))).isNull();
    assertThat(within(Duration.ofSeconds(6))).isEqualTo(OLD);
  }

  @Test
  void aWallClockThatIsSetBackMakesNothingYounger() {
    freshness.confirmed(freshness.now(), OLD);
    pass(100);
    wallMillis.addAndGet(-10_000);
    assertThat(within(Duration.ofMillis(100))).isNull();
  }

  /** Otherwise a replica that lags would refuse what it could serve. */
  @Test
  void anOlderWordThatTheStateHasSeenIsPreferredWhileItIsYoungEnough() {
    freshness.confirmed(freshness.now(), OLD);
    pass(100);
    freshness.confirmed(freshness.now(), NEW);
    assertThat(freshness.within(Duration.ofMillis(200), OLD::equals)).isEqualTo(OLD);
    assertThat(freshness.within(Duration.ofMillis(100), OLD::equals)).isEqualTo(NEW);
  }

  @Test
  void ofManyWordsSomeAreKeptAndTheLastAmongThem() {
    for (int slot = 1; slot <= 1_000; slot++) {
      pass(1);
      freshness.confirmed(freshness.now(), new RequestAnswer.ReadableAt(slot, slot));
    }
    Duration all = Duration.ofSeconds(2);
    assertThat(freshness.within(all, confirmation -> confirmation.slot() <= 500))
        .matches(confirmation -> confirmation.slot() <= 500);
    assertThat(within(all)).isEqualTo(new RequestAnswer.ReadableAt(1_000, 1_000));
  }

  @Test
  void withoutAWordNothingIsKnown() {
    assertThat(within(Duration.ofDays(1))).isNull();
  }

  private RequestAnswer.@Nullable ReadableAt within(Duration ageMax) {
    return freshness.within(ageMax, _ -> true);
  }

  private void pass(long millis) {
    monotonicMillis.addAndGet(millis);
    wallMillis.addAndGet(millis);
  }
}
