package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index may not know a key, but what it answers is the newest version. */
class VersionIndexTest {
  private static final int KEYS = 5_000;
  private static final int ENOUGH_BYTES = 4 << 20;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<Key, byte[]> newest = new HashMap<>();
  private long order = 1;

  /** The loader offers the rows of the start, while their keys are written and deleted. */
  @ParameterizedTest
  @ValueSource(ints = {0, IndexPage.BYTES, 100 << 10, ENOUGH_BYTES})
  void answersAreNeverStale(int bytes) {
    VersionIndex index = new VersionIndex(bytes, ByteBuffer::allocate);
    byte[] stored = row();
    for (int key = 0; key < KEYS; key += 2) {
      newest.put(key(key), stored);
    }
    for (int key = 0; key < KEYS; key += 2) {
      boolean _ = index.offer(key(key).bytes(), stored);
      writeAndCheck(index, 4);
    }
    index.markLoaded();
    long missesWhileLoading = index.figures().misses();
    writeAndCheck(index, 30_000);

    IndexFigures figures = index.figures();
    assertThat(figures.bytes()).isLessThanOrEqualTo(bytes);
    assertThat(figures.isComplete()).isEqualTo(bytes == ENOUGH_BYTES);
    assertThat(figures.misses() == missesWhileLoading).isEqualTo(bytes == ENOUGH_BYTES);
  }

  private void writeAndCheck(VersionIndex index, int writes) {
    for (int i = 0; i < writes; i++) {
      Key written = key(random.nextInt(KEYS));
      newest.put(written, random.nextInt(3) == 0 ? StateBytes.NONE : row());
      index.put(written, newest.getOrDefault(written, StateBytes.NONE));
      Key read = random.nextBoolean() ? written : key(random.nextInt(KEYS));
      byte[] found = index.find(read);
      if (found != null && !Arrays.equals(found, newest.getOrDefault(read, StateBytes.NONE))) {
        throw new AssertionError(read + " is stale at order ID " + order);
      }
    }
  }

  @Test
  void keysThatComeAndGoTakeNoRoom() {
    VersionIndex index = new VersionIndex(16 * IndexPage.BYTES, ByteBuffer::allocate);
    index.markLoaded();
    for (int key = 0; key < 20_000; key++) {
      index.put(key(key + 100), row());
      index.put(key(key), StateBytes.NONE);
    }
    assertThat(index.figures().keys()).isEqualTo(100);
    assertThat(index.figures().isComplete()).isTrue();
  }

  @Test
  void aKeyThatIsTooLongIsNeverTakenToBeAbsent() {
    VersionIndex index = new VersionIndex(ENOUGH_BYTES, ByteBuffer::allocate);
    index.markLoaded();
    Key longest = Key.wrap(new byte[VersionIndex.KEY_BYTES_MAX]);
    byte[] row = row();
    index.put(longest, row);
    index.put(longest.successor(), row);
    assertThat(index.find(longest)).isEqualTo(row);
    assertThat(index.find(longest.successor())).isNull();
  }

  @Test
  void aRowThatIsTooLongIsNeitherAbsentNorItsEarlierVersion() {
    VersionIndex index = new VersionIndex(ENOUGH_BYTES, ByteBuffer::allocate);
    byte[] fitting = allocated(2);
    index.put(key(1), fitting);
    assertThat(index.find(key(1))).isEqualTo(fitting);

    index.put(key(1), allocated(3));
    assertThat(index.offer(key(1).bytes(), fitting)).isTrue();
    assertThat(index.offer(key(2).bytes(), allocated(4))).isTrue();
    index.markLoaded();
    assertThat(index.find(key(1))).isNull();
    assertThat(index.find(key(2))).isNull();

    index.put(key(1), fitting);
    index.put(key(2), StateBytes.NONE);
    assertThat(index.find(key(1))).isEqualTo(fitting);
    assertThat(index.find(key(2))).isEqualTo(StateBytes.NONE);
  }

  private byte[] allocated(int count) {
    Allocation longest = new Allocation(Key.of("p".repeat(480)), Amounts.of(""));
    return ReferenceBytes.encode(
        new VersionHeader(++order, KeyAge.first(1), 0, 0, Collections.nCopies(count, longest)), 0);
  }

  private static Key key(int number) {
    return Key.of("k".repeat(number % 97 == 0 ? 700 : number % 20) + number);
  }

  /** Of varying length. */
  private byte[] row() {
    long lease = random.nextInt(4) == 0 ? random.nextLong() : 0;
    KeyAge age = new KeyAge(1 + random.nextLong(order), 1 + random.nextInt(300));
    return ReferenceBytes.encode(
        new VersionHeader(++order, age, lease, random.nextInt(300), List.of()), 0);
  }
}
