package dev.ordinal.server.etcd.watch.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RangeIndexTest {
  private final RangeIndex<KeyRange> index = new RangeIndex<>();

  private List<KeyRange> at(Key key) {
    List<KeyRange> found = new ArrayList<>();
    index.forEachAt(key, found::add);
    return found;
  }

  private static Key key(int number) {
    return Key.of(Integer.toString(1_000_000 + number));
  }

  @Test
  void itFindsWhatAListFindsWhileRangesComeAndGo() {
    Random random = new Random(1);
    List<KeyRange> all = new ArrayList<>();
    for (int step = 0; step < 3_000; step++) {
      int start = random.nextInt(300);
      KeyRange range =
          new KeyRange(key(start), step % 50 == 0 ? null : key(start + 1 + random.nextInt(20)));
      if (random.nextInt(200) < all.size()) {
        KeyRange gone = all.remove(random.nextInt(all.size()));
        index.remove(gone, gone);
      } else if (!all.contains(range)) {
        all.add(range);
        index.add(range, range);
      }
      Key key = key(random.nextInt(330));
      assertThat(at(key))
          .containsExactlyInAnyOrderElementsOf(all.stream().filter(r -> r.contains(key)).toList());
    }
  }

  /** A tree without balance would overflow the stack, and rebuilding one allocates gigabytes. */
  @Test
  void aSearchAfterEachNewRangeDoesNotRebuildTheIndex() {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    int found = 0;
    for (int i = 0; i < 30_000; i++) {
      KeyRange range = KeyRange.under(key(i));
      index.add(range, range);
      found += at(key(i / 2)).size();
    }

    assertThat(found).isEqualTo(30_000);
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100L << 20);
  }
}
