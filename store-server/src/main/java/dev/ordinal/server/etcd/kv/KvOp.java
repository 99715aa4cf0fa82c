package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request of etcd's KV service, or one operation of a transaction. Keys are the store's. */
public sealed interface KvOp {
  /**
   * Reads keys.
   *
   * @param revision 0 or less: the latest
   */
  record Range(KeyRange keys, long revision, boolean serializable, RangeOptions options)
      implements KvOp {}

  /**
   * Writes a key.
   *
   * @param value null keeps the key's value
   * @param lease 0: none; null keeps the key's lease
   */
  record Put(Key key, @Nullable Value value, @Nullable Long lease, boolean returnsPrevious)
      implements KvOp {}

  record Delete(KeyRange keys, boolean returnsPrevious) implements KvOp {}

  /** Runs {@code success} if all conditions hold before the outermost transaction. */
  record Txn(List<Condition> conditions, List<KvOp> success, List<KvOp> failure) implements KvOp {}

  /** Visits this operation and all nested ones, on both branches. */
  default void forEach(Consumer<KvOp> visitor) {
    visitor.accept(this);
    if (this instanceof Txn txn) {
      txn.success.forEach(each -> each.forEach(visitor));
      txn.failure.forEach(each -> each.forEach(visitor));
    }
  }

  /** Visits the ranges, puts and deletions that ran. {@code path} has each transaction's result. */
  default void forEachTaken(Iterator<Boolean> path, Consumer<KvOp> visitor) {
    if (this instanceof Txn txn) {
      (path.next() ? txn.success : txn.failure).forEach(each -> each.forEachTaken(path, visitor));
    } else {
      visitor.accept(this);
    }
  }
}
