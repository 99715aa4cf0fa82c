package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static final List<String> COPIES = List.of("one", "two");
  private static final List<String> WORK =
      IntStream.range(0, 1_000).mapToObj(number -> "task " + number).toList();

  private static Shares of(String copy) {
    return Shares.ALL.next(COPIES, copy, 0);
  }

  @Test
  void eachCopyDoesAnotherHalf() {
    Shares one = of("one");
    Shares two = of("two");
    assertThat(WORK).allMatch(work -> one.has(work) != two.has(work));
    assertThat(WORK.stream().filter(one::has).count()).isBetween(400L, 600L);
  }

  @Test
  void aCopyOnItsOwnDoesEverythingEvenBeforeItsRecordIsSeen() {
    assertThat(WORK).allMatch(Shares.ALL.next(List.of(), "one", 0)::has);
  }

  @Test
  void whatACopyLeavesUndoneIsTakenOver() {
    Shares first = of("one");
    String other = WORK.stream().filter(work -> !first.has(work)).findFirst().orElseThrow();
    Shares soon = first.next(COPIES, "one", Duration.ofSeconds(59).toNanos());
    assertThat(soon.has(other)).isFalse();
    Shares later = soon.next(COPIES, "one", Duration.ofSeconds(60).toNanos());
    assertThat(later.has(other)).isTrue();
  }

  @Test
  void theFirstCopyKeepsItsWorkAndOneOtherTakesOver() {
    List<String> copies = List.of("one", "two", "three");
    List<Shares> late =
        copies.stream()
            .map(copy -> {
              Shares first = Shares.ALL.next(copies, copy, 0);
              WORK.forEach(first::has);
              return first.next(copies, copy, Duration.ofSeconds(90).toNanos());
            })
            .toList();
    assertThat(WORK)
        .allMatch(work -> late.stream().filter(shares -> shares.has(work)).count() == 2);
  }

  @Test
  void patienceBeginsAnewWithNewWork() {
    Shares first = of("one");
    String other = WORK.stream().filter(work -> !first.has(work)).findFirst().orElseThrow();
    Shares done = first.next(COPIES, "one", Duration.ofSeconds(30).toNanos());
    Shares again = done.next(COPIES, "one", Duration.ofSeconds(60).toNanos());
    assertThat(again.has(other)).isFalse();
  }
}
