package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.JournalHead;

/** What a following backup tells its operator. Several threads call it. */
public interface FollowReport {
  /** The journal is followed after {@code order}: at the start, and after each problem. */
  void following(long order);

  /**
   * How far the journal is durable; called every few seconds. {@link JournalHead#NONE} says that
   * its end cannot be restored.
   */
  void reached(JournalHead head);

  void saved(BaseManifest base);

  void pruned(Pruning pruning);

  /** What the destination holds, and how many problems it has. */
  void measured(long objects, long bytes, int problems);

  /** A piece is lost or damaged, or the store has no proof. */
  void warn(String message);

  /** Something failed, and will be tried again. */
  void retrying(String message);

  /** Some order IDs cannot be restored. */
  void gap(String message);

  void progress(String text);
}
