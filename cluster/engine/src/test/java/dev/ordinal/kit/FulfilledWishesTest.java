package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.ordinal.client.HistoryId;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FulfilledWishesTest {
  @Test
  void eachRoundChecksAnotherBoundedPart() {
    List<Wish.Run> all =
        IntStream.range(0, 3 * FulfilledWishes.DOUBTED_TASKS_MAX)
            .mapToObj(number -> Wish.run("w" + number, "short", Choice.by(new Strategy.FirstFit())))
            .toList();
    FulfilledWishes fulfilled = new FulfilledWishes();
    fulfilled.doubtSome(new HistoryId(1));
    for (List<Wish.Run> part : Lists.partition(all, FulfilledWishes.DOUBTED_TASKS_MAX)) {
      fulfilled.replace(all);
      fulfilled.doubtSome(new HistoryId(1));
      assertThat(all.stream().filter(wish -> !fulfilled.contains(wish)).toList()).isEqualTo(part);
    }
    fulfilled.doubtSome(new HistoryId(2));
    assertThat(all).noneMatch(fulfilled::contains);
  }
}
