package dev.ordinal.server.rpc.commit;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.server.rpc.read.PageReader;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Returns the current rows with a conflict, so that the client can retry without another read. */
public final class ConflictRows {
  private static final int KEYS_MAX = 16;
  private static final int BYTES_MAX = 64 << 10;

  private final PageReader pages;

  public ConflictRows(PageReader pages) {
    this.pages = pages;
  }

  /**
   * The current rows of the keys that {@code transaction} read. Empty if {@code outcome} is no
   * conflict, or the rows are too many or too large.
   */
  public Optional<ReadReply> after(Outcome outcome, Transaction transaction) {
    if (!(outcome instanceof Outcome.Refused(List<GroupOutcome> groups, _))
        || groups.stream().noneMatch(ConflictRows::isConflict)) {
      return Optional.empty();
    }
    TreeSet<Key> keys = new TreeSet<>();
    for (Group group : transaction.groups()) {
      group.readKeys().forEach(read -> keys.add(read.key()));
    }
    if (keys.isEmpty() || keys.size() > KEYS_MAX) {
      return Optional.empty();
    }
    try {
      return Optional.of(pages.readLast(List.copyOf(keys), new PageLimit(KEYS_MAX, BYTES_MAX)))
          .filter(reply -> reply.getContinuation().isEmpty())
          .filter(reply -> reply.getSerializedSize() <= BYTES_MAX);
    } catch (StorageFailure e) {
      return Optional.empty(); // the apply thread hits the same failure, and stops the process
    }
  }

  private static boolean isConflict(GroupOutcome group) {
    return group instanceof GroupOutcome.Rejected(Refusal refusal)
        && refusal instanceof Refusal.Conflict;
  }
}
