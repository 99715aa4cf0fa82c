package dev.ordinal.console.past;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.console.past.ReplacedTasks.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReplacedTasksTest {
  @Test
  void blocksThatGrowAtBothEndsAnswerAsAPlainListDoes() {
    Random random = new Random(38);
    ReplacedTasks<Integer> tasks = ReplacedTasks.empty();
    List<Version<Integer>> all = new ArrayList<>();
    for (int step = 1; step < 100; step++) {
      long until = random.nextBoolean() ? 100 + step : 100 - step;
      int first = all.size();
      for (int count = random.nextInt(90); count > 0; count--) {
        all.add(new Version<>("c" + random.nextInt(2), random.nextLong(until), until, all.size()));
      }
      tasks = tasks.with(until, List.copyOf(all.subList(first, all.size())));
    }

    for (long order : LongStream.range(0, 180).toArray()) {
      tasks = tasks.since(order);
      assertThat(tasks.at("c0", order, 180).stream().sorted().toList())
          .isEqualTo(
              all.stream()
                  .filter(each -> each.cluster().equals("c0") && each.until() <= 180)
                  .filter(each -> each.since() <= order && order < each.until())
                  .map(Version::summary)
                  .toList());
    }
    assertThat(tasks.since(200).blocks()).isEmpty();
  }
}
