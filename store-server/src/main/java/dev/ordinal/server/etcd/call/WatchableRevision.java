package dev.ordinal.server.etcd.call;

import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.forward.WriteCallback;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients watch from the present revision. Its record is missing after an import or a restore,
 * and if the floor has reached it. The next call then commits an empty transaction first.
 * Thread-safe.
 */
final class WatchableRevision {
  private final EtcdBackend backend;
  private final List<Runnable> waiting = new ArrayList<>();

  WatchableRevision(EtcdBackend backend) {
    this.backend = backend;
  }

  /** Whether the record is missing, and the store can take another. */
  boolean needsCommit() {
    Head head = backend.store().head();
    return head.retention().floor() == head.order().order()
        && backend.store().hasLeader()
        && !backend.isFull();
  }

  /**
   * Runs {@code next} on any thread, even if the commit fails. Concurrent calls share one commit.
   */
  void commit(@Nullable AuthorizedCall caller, Runnable next) {
    synchronized (waiting) {
      waiting.add(next);
      if (waiting.size() > 1) {
        return;
      }
    }
    Head head = backend.store().head();
    backend
        .store()
        .write(
            caller,
            emptyAfter(new Snapshot(head.history(), head.retention().floor())),
            // Short, because calls that need no leader wait too.
            backend.waiter(caller, backend.store().health().patience()),
            new WriteCallback(_ -> proceed(), _ -> proceed()));
  }

  /**
   * Mode JOURNAL refuses it if anything has committed since {@code last}, so all replicas may try.
   */
  static Command emptyAfter(Snapshot last) {
    return new Command.Submit(
        new Transaction(
            Origin.NONE, last, Mode.JOURNAL, Policy.ALL, List.of(Group.of()), List.of()));
  }

  private void proceed() {
    List<Runnable> all;
    synchronized (waiting) {
      all = List.copyOf(waiting);
      waiting.clear();
    }
    all.forEach(Runnable::run);
  }
}
