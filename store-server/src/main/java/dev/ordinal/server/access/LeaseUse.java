package dev.ordinal.server.access;

import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.validation.LeaseView;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;

/**
 * The most that a transaction can add to the leases of a store, whichever alternatives or branches
 * are taken.
 *
 * @param leases that are granted, which no transaction does
 * @param keys attached to leases, claimed counters included
 * @param keyBytes what these keys count towards the store's bound in bytes
 */
public record LeaseUse(int leases, int keys, long keyBytes) {
  /**
   * Counts the operations of {@code transaction}.
   *
   * @param isAttached whether a lease has a key or a claim already, which then adds nothing
   */
  public static LeaseUse of(Transaction transaction, BiPredicate<Long, Key> isAttached) {
    Tally all = new Tally(isAttached);
    for (Group group : transaction.groups()) {
      all.addLargest(group.alternatives().stream().map(Alternative::operations).toList());
    }
    transaction.steps().forEach(all::addStep);
    return new LeaseUse(0, all.keys, all.keyBytes);
  }

  /** Counts only what is attached to the granted leases that {@code isCounted} accepts. */
  public static LeaseUse ofGranted(
      Transaction transaction, LongPredicate isCounted, BiPredicate<Long, Key> isAttached) {
    return of(transaction, (lease, key) -> !isCounted.test(lease) || isAttached.test(lease, key));
  }

  /** The keys that {@code transaction} may attach to each granted lease, ascending. */
  public static Multimap<Long, Key> keysByLease(Transaction transaction) {
    Multimap<Long, Key> keys = TreeMultimap.create();
    LeaseUse _ = of(transaction, keys::put);
    return keys;
  }

  /** What {@code keys} take, attached to one lease. */
  public static LeaseUse ofLease(Collection<Key> keys) {
    return new LeaseUse(1, keys.size(), keys.stream().mapToLong(LeaseView::bytesOf).sum());
  }

  /** Counts steps that are all taken. */
  private static final class Tally {
    private final BiPredicate<Long, Key> isAttached;
    private int keys;
    private long keyBytes;

    Tally(BiPredicate<Long, Key> isAttached) {
      this.isAttached = isAttached;
    }

    /** Counts the most that one of {@code choices} adds. */
    void addLargest(List<? extends List<? extends Step>> choices) {
      int mostKeys = 0;
      long mostBytes = 0;
      for (List<? extends Step> choice : choices) {
        Tally tally = new Tally(isAttached);
        choice.forEach(tally::addStep);
        mostKeys = Math.max(mostKeys, tally.keys);
        mostBytes = Math.max(mostBytes, tally.keyBytes);
      }
      keys += mostKeys;
      keyBytes += mostBytes;
    }

    void addStep(Step step) {
      switch (step) {
        case Operation operation -> add(operation);
        case Step.Update update -> add(update.asPut());
        case Step.Branch branch -> addLargest(List.of(branch.then(), branch.otherwise()));
      }
    }

    private void add(Operation operation) {
      if (operation instanceof Operation.Put(Key key, _, _, Tenure.Leased(long lease), _)) {
        attach(lease, key);
      } else if (operation instanceof Operation.Claim(Key key, _, long lease)) {
        attach(lease, key);
      }
    }

    private void attach(long lease, Key key) {
      if (!isAttached.test(lease, key)) {
        count(key);
      }
    }

    private void count(Key key) {
      keys++;
      keyBytes += LeaseView.bytesOf(key);
    }
  }
}
