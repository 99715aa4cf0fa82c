package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.state.Head;
import org.jspecify.annotations.Nullable;

/**
 * Which revisions etcd's clients may use. The past ends at the mark that {@code Compact} sets, or
 * at the floor of the store's retention if that is higher.
 */
public final class Revisions {
  private Revisions() {}

  /** The oldest revision that can be read. */
  public static long compactedThrough(Head head) {
    return Math.max(head.settings().compactionMark(), head.retention().floor());
  }

  /** The oldest revision at which a watch can start. The changes of the floor itself are gone. */
  public static long oldestWatchable(Head head) {
    return Math.max(head.settings().compactionMark(), head.retention().floor() + 1);
  }

  /** Why {@code revision} cannot be read; null if it can. 0 or less means the latest. */
  public static @Nullable EtcdError objection(long revision, long oldest, long latest) {
    if (revision > latest) {
      return EtcdError.FUTURE_REVISION;
    }
    return revision > 0 && revision < oldest ? EtcdError.COMPACTED : null;
  }
}
