package dev.ordinal.manager.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentEndsTest {
  private static final long NOW = 100_000_000;

  private final RecentEnds recent = new RecentEnds(new Moment(NOW));

  @ParameterizedTest
  @CsvSource({
    "job:a, 60, 200",
    "job:a, 5, 0",
    "family:a, 60, 200",
    "service:a, 3600, 0",
    "service:a, 7200, 200",
    "daemon:a, 7200, 0",
    "scheduler:a, 60, 200",
    "of-a-reconciler, 60, 0"
  })
  void aTaskStaysWhileItsOwnerMayNeedIt(String group, long ageSeconds, int leaving) {
    assertThat(offer(group, ageSeconds)).hasSize(leaving);
  }

  @Test
  void successesDisplaceNoFailure() {
    assertThat(recent.offer(new EndedTask("c", "failed", "job:a", 0, EndedTask.Ending.FAILED)))
        .isEmpty();
    assertThat(offer("job:a", 60)).allMatch(task -> Integer.parseInt(task.id()) >= RecentEnds.KEPT);
  }

  @ParameterizedTest
  @CsvSource({"OK, 16000, 1000", "OK, 1600, 400", "NEARLY_FULL, 1600, 100", "FULL, 1600, 100"})
  void theQuotaLowersTheLimit(StoreSpace.Level level, long quota, long limit) {
    assertThat(new ArchiveLimit(1_000).within(new StoreSpace(level, 0, quota, 0, 0, 0, "")))
        .isEqualTo(limit);
  }

  private List<EndedTask> offer(String group, long ageSeconds) {
    return IntStream.range(0, RecentEnds.KEPT + 200)
        .mapToObj(number ->
            new EndedTask(
                "c", "" + number, group, NOW - 1_000 * ageSeconds - number, EndedTask.Ending.PLAIN))
        .flatMap(task -> recent.offer(task).stream())
        .toList();
  }
}
