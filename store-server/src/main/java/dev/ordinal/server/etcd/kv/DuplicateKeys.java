package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Refuses a transaction that could put a key twice, or put and delete it. */
public final class DuplicateKeys {
  private final NavigableSet<Key> puts = new TreeSet<>();
  private final List<KeyRange> deletes = new ArrayList<>();

  private DuplicateKeys() {}

  /** Throws {@link EtcdFailure}. The two branches of a transaction exclude each other. */
  public static void refuse(KvOp.Txn txn) {
    for (List<KvOp> branch : List.of(txn.success(), txn.failure())) {
      if (branch.size() > 1 || (!branch.isEmpty() && branch.getFirst() instanceof KvOp.Txn)) {
        var _ = of(branch);
      }
    }
  }

  private static DuplicateKeys of(List<KvOp> branch) {
    DuplicateKeys all = new DuplicateKeys();
    for (KvOp op : branch) {
      DuplicateKeys next = of(op);
      if (next.puts.stream().anyMatch(all.puts::contains)
          || next.deletes.stream().anyMatch(all::putsIn)
          || all.deletes.stream().anyMatch(next::putsIn)) {
        throw EtcdError.DUPLICATE_KEY.failure();
      }
      all.add(next);
    }
    return all;
  }

  private static DuplicateKeys of(KvOp op) {
    DuplicateKeys writes = new DuplicateKeys();
    switch (op) {
      case KvOp.Range _ -> {}
      case KvOp.Put put -> writes.puts.add(put.key());
      case KvOp.Delete delete -> writes.deletes.add(delete.keys());
      case KvOp.Txn txn -> {
        writes.add(of(txn.success()));
        writes.add(of(txn.failure()));
      }
    }
    return writes;
  }

  private void add(DuplicateKeys other) {
    puts.addAll(other.puts);
    deletes.addAll(other.deletes);
  }

  private boolean putsIn(KeyRange range) {
    Key first = puts.ceiling(range.start());
    return first != null && range.contains(first);
  }
}
