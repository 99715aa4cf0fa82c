package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.transaction.KeyRange;
import org.jspecify.annotations.Nullable;

/** Decides whether a stream may have another watch, and learns when one ends. */
public interface WatchAdmission {
  /** Returns why the watch is refused, or null if it is admitted. */
  @Nullable String admit(long id, KeyRange range);

  /** Called once for each admitted watch. */
  void release(long id);
}
