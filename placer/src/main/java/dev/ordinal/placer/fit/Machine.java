package dev.ordinal.placer.fit;

import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Template;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A pool under the prefixes of a {@link Fleet}. */
public final class Machine implements Template.Subject {
  final Stock stock;

  /** Its entries in the fleet's indexes. */
  final List<Node> nodes = new ArrayList<>(2);

  private final PoolLabels labels;
  private final int prefixLength;

  Machine(Stock stock, int prefixLength) {
    this.stock = stock;
    this.labels = stock.labels();
    this.prefixLength = prefixLength;
  }

  @Override
  public Key key() {
    return stock.key;
  }

  @Override
  public int prefixLength() {
    return prefixLength;
  }

  @Override
  public PoolLabels labels() {
    return labels;
  }

  /** Its value of {@code label}, where the label "" gives its key. */
  @Nullable Object valueOf(String label) {
    return label.isEmpty() ? key() : labels.get(label);
  }

  void touch() {
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).touch();
    }
  }

  boolean hasTurnedOverSince(long time) {
    return stock.hasTurnedOverSince(time);
  }
}
