package dev.ordinal.server.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.server.backlog.Sender;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Each step takes a whole slice. */
class LoopTurnsTest {
  private static final long LARGE = 1 << 20;

  private final Queue<Runnable> afterSockets = new ArrayDeque<>();
  private final List<String> events = new ArrayList<>();
  private long now;
  private final LoopTurns turns = new LoopTurns(afterSockets::add, () -> now);

  @Test
  void theSocketsAreServedBetweenSlicesAndASmallJobGoesAtOnce() {
    add(1, "bulk", LARGE, 3);
    add(2, "light", 100, 1);
    assertThat(events).containsExactly("bulk", "light");
    afterSockets.remove().run();
    assertThat(events).hasSize(3);
  }

  @Test
  void sendersTakeTurnsAndEachKeepsItsOrder() {
    add(1, "first", LARGE, 3);
    add(1, "small but later", 100, 1);
    add(2, "other", LARGE, 2);
    finish();
    assertThat(events)
        .containsExactly("first", "first", "other", "first", "other", "small but later");
  }

  @Test
  void aFullLoopRefusesThoseWhoAlreadyWaitAndRecovers() {
    add(1, "a", LoopTurns.BYTES_MAX, 2);
    add(2, "b", LARGE, 1);
    add(1, "c", LARGE, 1);
    add(3, "d", LoopTurns.BYTES_MAX, 1);
    add(4, "e", LARGE, 1);
    finish();
    add(4, "f", LARGE, 1);
    assertThat(events).containsExactly("a", "refused c", "refused e", "a", "b", "d", "f");
  }

  @Test
  void aLoneSenderThatFillsTheLoopDoesNotShutOutASecond() {
    add(1, "a", 2 * LoopTurns.BYTES_MAX, 2);
    add(2, "b", LARGE, 1);
    add(1, "c", LARGE, 1);
    finish();
    assertThat(events).containsExactly("a", "refused c", "a", "b");
  }

  private void finish() {
    while (!afterSockets.isEmpty()) {
      afterSockets.remove().run();
    }
  }

  private void add(long connection, String name, long size, int steps) {
    turns.add(
        new LoopTurns.Job() {
          private int left = steps;

          @Override
          public Sender sender() {
            return new Sender("", connection);
          }

          @Override
          public long bytes() {
            return size;
          }

          @Override
          public boolean step() {
            events.add(name);
            now += LoopTurns.SLICE_NANOS;
            return --left == 0;
          }

          @Override
          public void refuse(long waitingBytes) {
            events.add("refused " + name);
          }
        });
  }
}
