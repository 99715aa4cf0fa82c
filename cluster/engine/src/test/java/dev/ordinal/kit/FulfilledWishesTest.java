package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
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
    for (List<Wish.Run> part : Lists.partition(all, FulfilledWishes.DOUBTED_TASKS_MAX)) {
      fulfilled.replace(all);
      fulfilled.doubtSome();
      assertThat(all.stream().filter(wish -> !fulfilled.contains(wish)).toList()).isEqualTo(part);
    }
  }
}
