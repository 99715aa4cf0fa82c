package dev.ordinal.server.commit;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import java.util.function.Predicate;

/**
 * Keeps transactions that may need the index of holders out of the log while that is being built.
 * They would wait for it on the apply thread, and so would every later commit.
 */
final class HolderGate {
  private HolderGate() {}

  static boolean holdsBack(Journal journal, Transaction transaction) {
    return journal.isIndexingHolders() && mayListHolders(transaction, key -> isPool(journal, key));
  }

  /**
   * A refused deletion of a pool names some holders. etcd's clients do not retry, and know no
   * pools, so conditional transactions pass.
   */
  static boolean mayListHolders(Transaction transaction, Predicate<Key> isPool) {
    return !transaction.isConditional()
        && transaction.hasOperation(operation ->
            operation instanceof Operation.DeleteHolders
                || operation instanceof Operation.DeleteRange
                || (operation instanceof Operation.Delete delete && isPool.test(delete.key())));
  }

  private static boolean isPool(Journal journal, Key key) {
    try {
      Version version = journal.reader().get(key, journal.reader().lastOrder());
      return version != null && version.state() instanceof KeyState.Pool;
    } catch (NotRetained overtaken) {
      return true;
    }
  }
}
