package dev.ordinal.journal.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WriteOrderTest {
  private static final byte[] BYTES = {0, 1, 'a', Byte.MAX_VALUE, Byte.MIN_VALUE, -1};

  @Test
  void keysThatExtendEachOtherAreSortedAsUnsignedBytes() {
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      List<Key> keys = keys(random);
      Collections.shuffle(keys, random);
      List<Write> writes =
          keys.stream()
              .map(key -> new Write(key, null, KeyState.DELETED, null, Claims.NONE))
              .toList();

      assertThat(
              WriteOrder.ascending(writes.toArray(Write[]::new)).stream().map(Write::key).toList())
          .isEqualTo(keys.stream().sorted().toList());
    }
  }

  /** Each key extends one of the last few, so their common prefixes have all lengths. */
  private static List<Key> keys(Random random) {
    List<Key> keys = new ArrayList<>(List.of(Key.EMPTY));
    int recent = random.nextInt(1, 100);
    for (int left = random.nextInt(400); left > 0; left--) {
      byte[] parent = keys.get(Math.max(0, keys.size() - 1 - random.nextInt(recent))).bytes();
      byte[] key = Arrays.copyOf(parent, parent.length + random.nextInt(1, 8));
      key[random.nextInt(parent.length, key.length)] = BYTES[random.nextInt(BYTES.length)];
      keys.add(Key.wrap(key));
    }
    return keys;
  }
}
