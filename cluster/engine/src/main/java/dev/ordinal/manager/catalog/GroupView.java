package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.TransactionView;
import dev.ordinal.common.Internal;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects reads and writes as one group of a transaction that has several. */
@Internal
public final class GroupView implements TransactionView {
  private final ReadView source;
  private final Group.Builder group = Group.builder();
  private final Set<Key> keys = new HashSet<>();
  private int operations;
  private long valueBytes;

  public GroupView(ReadView source) {
    this.source = source;
  }

  public Group group() {
    return group.build();
  }

  /** Passes its guards and operations on to a view that has recorded its reads. */
  void writeTo(TransactionView view) {
    Group changes = group();
    changes.guards().forEach(view::require);
    changes.alternatives().getFirst().operations().forEach(view::operation);
  }

  int operations() {
    return operations;
  }

  long valueBytes() {
    return valueBytes;
  }

  @Override
  public HistoryId history() {
    return source.history();
  }

  @Override
  public OrderId order() {
    return source.order();
  }

  @Override
  public Optional<Row> get(Key key) {
    if (keys.add(key)) {
      group.read(key);
    }
    return source.get(key);
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> wanted) {
    wanted.stream().filter(keys::add).forEach(group::read);
    return source.getAll(wanted);
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    group.read(range);
    return source.scan(range);
  }

  @Override
  public TransactionView operation(Operation operation) {
    operations++;
    valueBytes += operation instanceof Operation.Put put ? put.value().size() : 0;
    group.operation(operation);
    return this;
  }

  @Override
  public TransactionView require(Guard guard) {
    group.require(guard);
    return this;
  }

  @Override
  public TransactionView label(String name, String value) {
    throw new UnsupportedOperationException("a label belongs to the whole transaction");
  }

  /** Its reads always return the rows from before the transaction. */
  @Override
  public void allowReadsOfOldState() {}
}
