package dev.ordinal.client;

/**
 * The methods that build a group: those of a {@link Group.Builder}, and of a {@link
 * Transaction.Builder} for the transaction's first group.
 *
 * @param <B> the builder itself
 */
public sealed interface GroupSteps<B extends GroupSteps<B>> extends Writes<B>
    permits Group.Builder, Transaction.Builder {
  /** Adds an alternative, less preferred than the earlier ones. */
  B alternative(Alternative alternative);

  /** Adds a key to the read set. */
  B read(Group.ReadKey read);

  /** Adds a range to the read set. */
  B read(Group.ReadRange read);

  /** {@code key} was read at the transaction's snapshot. */
  default B read(Key key) {
    return read(new Group.ReadKey(key, null));
  }

  /** {@code key} was read at {@code at}. */
  default B read(Key key, OrderId at) {
    return read(new Group.ReadKey(key, at));
  }

  /** All of {@code range} was read at the transaction's snapshot, missing keys included. */
  default B read(KeyRange range) {
    return read(new Group.ReadRange(range, null));
  }

  /** All of {@code range} was read at {@code at}. */
  default B read(KeyRange range, OrderId at) {
    return read(new Group.ReadRange(range, at));
  }
}
