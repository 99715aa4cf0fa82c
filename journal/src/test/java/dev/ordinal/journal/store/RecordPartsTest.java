package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.record.RecordSize;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.transaction.Value;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A restart divides the records of earlier releases again, so these boundaries must not move. */
final class RecordPartsTest {
  private static final Key KEY = Key.of("sixteen/bytes/in");

  @Test
  void aPartHas64Deletions() {
    assertThat(starts(400, KeyState.DELETED)).containsExactly(0, 64, 128, 192, 256, 320, 384, 400);
  }

  @Test
  void aPartHas64Counters() {
    assertThat(starts(200, new KeyState.Counter(0, new Bounds(0, 1))))
        .containsExactly(0, 64, 128, 192, 200);
  }

  @Test
  void aPartHasSixteenValuesOf216Bytes() {
    assertThat(starts(40, valueOf(216))).containsExactly(0, 16, 32, 40);
  }

  @Test
  void aRecordOfLessThanTwoRowsIsNotDivided() {
    assertThat(starts(30, valueOf(216))).containsExactly(0, 30);
  }

  @Test
  void aLargeValueIsAPartOfItsOwn() {
    assertThat(starts(2, valueOf(9_000))).containsExactly(0, 1, 2);
  }

  private static KeyState valueOf(int bytes) {
    return new KeyState.Stored(Value.wrap(new byte[bytes]));
  }

  private static int[] starts(int count, KeyState state) {
    List<Effect> effects = Collections.nCopies(count, new Effect(KEY, state, 1));
    RecordOrigin origin = new RecordOrigin(1, 0, 0, 0, Stamp.NONE);
    RecordParts parts =
        new RecordParts(new JournalRecord(2, origin, List.of(), effects, Digest.START, 0));
    assertThat(parts.recordSize()).isEqualTo(RecordSize.of(List.of(), effects));
    return IntStream.rangeClosed(0, parts.count()).map(parts::start).toArray();
  }
}
