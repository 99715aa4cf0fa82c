package dev.ordinal.journal.feed;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.store.PageLimit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record on its way to subscribers. It remembers the part that was selected last. So subscribers
 * with equal selections get the same object, which is filtered once and can be encoded once.
 */
final class SharedRecord {
  private static final int RECORD_BYTES = 256;

  /** The heap of an effect beside its key and value. It is most of a deletion or a counter. */
  private static final int EFFECT_BYTES = 96;

  /** The heap of the numbers of a pool, or of an allocation. */
  private static final long NUMBERS_BYTES = 192;

  private final JournalRecord whole;
  private final long bytes;
  private volatile @Nullable Part last;

  /**
   * The selected effects of a record, and their estimated heap size.
   *
   * @param selection the ID of the selection, which keeps none of its keys alive
   */
  record Part(long selection, JournalRecord record, long bytes) {}

  SharedRecord(JournalRecord whole) {
    this.whole = whole;
    this.bytes = bytesOf(whole.effects());
  }

  JournalRecord whole() {
    return whole;
  }

  /** The estimated heap size. */
  long bytes() {
    return bytes;
  }

  /** The part that {@code selection} selects. Only equal selections have the same {@code id}. */
  Part part(long id, Selection selection) {
    Part part = last;
    if (part == null || part.selection != id) {
      part = select(id, selection);
      last = part;
    }
    return part;
  }

  private Part select(long id, Selection selection) {
    List<Effect> selected = new ArrayList<>();
    for (Effect effect : whole.effects()) {
      if (selection.admits(effect.key())) {
        selected.add(effect);
      }
    }
    if (selected.size() == whole.effects().size()) {
      return new Part(id, whole, bytes);
    }
    JournalRecord part =
        new JournalRecord(
            whole.order(),
            whole.origin(),
            whole.labels(),
            selected,
            whole.digest(),
            whole.bytesBefore());
    return new Part(id, part, bytesOf(selected));
  }

  private static long bytesOf(List<Effect> effects) {
    long sum = RECORD_BYTES;
    for (Effect effect : effects) {
      sum += EFFECT_BYTES + effect.key().length() + PageLimit.bytesOf(effect.state());
      sum +=
          NUMBERS_BYTES
              * (effect.state() instanceof KeyState.Pool ? 1 : effect.state().allocations().size());
    }
    return sum;
  }
}
