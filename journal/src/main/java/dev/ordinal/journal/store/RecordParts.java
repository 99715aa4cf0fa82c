package dev.ordinal.journal.store;

import com.carrotsearch.hppc.IntArrayList;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.RecordSize;
import java.util.Arrays;
import java.util.List;

/**
 * How the effects of a record are divided among {@linkplain JournalRows rows of the journal}. A
 * short record has one part. A restart divides the record again, and must get the same parts.
 */
final class RecordParts {
  /** About the size of an encoded effect without its key and value. */
  private static final int EFFECT_BYTES = 24;

  /** The first effect of each part, and then the number of all effects. */
  private final int[] starts;

  private final long recordSize;

  RecordParts(JournalRecord record) {
    List<Effect> effects = record.effects();
    IntArrayList found = IntArrayList.from(0);
    long partBytes = 0;
    long effectBytes = 0;
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i);
      long encodedBytes = EFFECT_BYTES + effect.key().length() + PageLimit.bytesOf(effect.state());
      if (i > 0 && partBytes + encodedBytes > JournalRows.ROW_BYTES) {
        found.add(i);
        partBytes = 0;
      }
      partBytes += encodedBytes;
      effectBytes += RecordSize.of(effect);
    }
    found.add(effects.size());
    boolean isLong = RecordSize.of(List.of(), List.of()) + effectBytes > 2 * JournalRows.ROW_BYTES;
    this.starts = isLong ? found.toArray() : new int[] {0, effects.size()};
    this.recordSize = RecordSize.of(record.labels(), List.of()) + effectBytes;
  }

  int count() {
    return starts.length - 1;
  }

  /** The index of the first effect of a part. For {@link #count}, it is the number of effects. */
  int start(int part) {
    return starts[part];
  }

  /** The {@link RecordSize} of the record, which dividing it has computed anyway. */
  long recordSize() {
    return recordSize;
  }

  /**
   * The {@linkplain JournalRows#key(long, int) place} of each effect.
   *
   * @param recordsBefore the number of records before this one in its row
   */
  int[] places(long recordsBefore) {
    int[] places = new int[starts[count()]];
    Arrays.fill(places, 0, starts[1], 2 * (int) recordsBefore);
    for (int part = 1; part < count(); part++) {
      Arrays.fill(places, starts[part], starts[part + 1], 2 * part + 1);
    }
    return places;
  }
}
