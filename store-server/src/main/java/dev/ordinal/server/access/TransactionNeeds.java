package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Demand.Kind;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The rights that a transaction needs, for all of its alternatives and branches.
 *
 * @param leases the leases that it uses, which its author must own
 */
public record TransactionNeeds(List<RequiredRight> needs, SortedSet<Long> leases) {
  /**
   * The keys that {@code operation} may change, beside the pools that it allocates from or frees.
   */
  static KeyRange written(Operation operation) {
    return operation instanceof Operation.DeleteRange deletion
        ? deletion.range()
        : KeyRange.of(operation.key());
  }

  public static TransactionNeeds of(Transaction transaction) {
    TransactionNeeds all = new TransactionNeeds(new ArrayList<>(), new TreeSet<>());
    for (Group group : transaction.groups()) {
      group.readKeys().forEach(read -> all.needs.add(RequiredRight.of(Right.READ, read.key())));
      group
          .readRanges()
          .forEach(read -> all.needs.add(new RequiredRight(Right.READ, read.range())));
      group.guards().forEach(all::add);
      for (Alternative alternative : group.alternatives()) {
        alternative.guards().forEach(all::add);
        alternative.operations().forEach(all::add);
      }
    }
    if (transaction.isConditional()) {
      transaction.conditions().forEach(all::add);
      transaction.stepOperations().forEach(all::add);
    }
    return all;
  }

  private void add(Condition condition) {
    needs.add(
        switch (condition.scope()) {
          case Condition.OneKey(Key key) -> RequiredRight.of(Right.READ, key);
          case Condition.EveryKey(KeyRange range) -> new RequiredRight(Right.READ, range);
        });
  }

  private void add(Guard guard) {
    switch (guard) {
      case Guard.OnKey onKey -> needs.add(RequiredRight.of(Right.READ, onKey.key()));
      case Guard.LeaseAlive(long lease) -> leases.add(lease);
    }
  }

  private void add(Operation operation) {
    if (operation instanceof Operation.DeleteHolders(_, KeyRange range)) {
      needs.add(new RequiredRight(Right.WRITE, range)); // The store's own keys hold no pools.
      return;
    }
    KeyRange written = written(operation);
    if (!written.overlaps(Reserved.ALL)) {
      needs.add(new RequiredRight(Right.WRITE, written));
    } else if (Rule.of(written.start()) instanceof Rule.Grant grant
        && written.equals(KeyRange.of(written.start()))) {
      needs.add(new RequiredRight(Right.ADMIN, grant.scope()));
    } else if (Rule.of(written.start()) instanceof Rule.Signer signer
        && written.equals(KeyRange.of(written.start()))) {
      needs.add(signer.requiredRight());
    } else {
      needs.add(RequiredRight.ADMINISTRATOR);
    }
    var demands = operation.demands();
    if (demands != null) {
      for (var demand : demands) {
        Right right = demand.kind() == Kind.FORCED ? Right.WRITE : Right.ALLOCATE;
        demand.pools().forEach(pool -> needs.add(RequiredRight.of(right, pool)));
      }
    }
    if (operation instanceof Operation.Put(_, _, _, Tenure.Leased(long lease), _)) {
      leases.add(lease);
    } else if (operation instanceof Operation.Claim(_, _, long lease)) {
      leases.add(lease);
    }
  }
}
