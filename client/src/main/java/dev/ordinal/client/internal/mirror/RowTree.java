package dev.ordinal.client.internal.mirror;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.feed.StreamGapException;
import java.util.Arrays;
import java.util.List;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a mirror, in a persistent B+ tree. The changes of a record are sorted, so one pass
 * merges them in and copies each touched node once. A general persistent map would search and copy
 * a path for each change. Immutable.
 */
public final class RowTree {
  public static final RowTree EMPTY = new RowTree(new Node(new Key[0], new Object[0], 0), 0);

  private static final int WIDTH_MAX = 32;

  /** A narrower node is joined with a neighbour. */
  private static final int WIDTH_MIN = WIDTH_MAX / 4;

  private final Node root;
  private final int size;

  /** Changes of distinct keys, ascending. */
  interface Edits {
    int count();

    Key key(int index);

    /** Returns the key's new row, or null to delete it. {@code present} is its row so far. */
    @Nullable Row apply(int index, @Nullable Row present) throws StreamGapException;
  }

  /** At height 0 the entries are rows, and otherwise nodes. Each key is the first of its entry. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Node(Key[] keys, Object[] entries, int height) {
    Node child(int index) {
      return (Node) entries[index];
    }

    /** The last entry from {@code from} on that begins at or before {@code key}, or the first. */
    int floor(Key key, int from) {
      int found = Arrays.binarySearch(keys, from, keys.length, key);
      return found >= 0 ? found : Math.max(from, -found - 2);
    }
  }

  private RowTree(Node root, int size) {
    this.root = root;
    this.size = size;
  }

  int size() {
    return size;
  }

  public @Nullable Row get(Key key) {
    Node node = root;
    while (node.height > 0) {
      node = node.child(node.floor(key, 0));
    }
    int found = Arrays.binarySearch(node.keys, key);
    return found < 0 ? null : (Row) node.entries[found];
  }

  /** The tree with {@code rows}, which are ascending. */
  public RowTree with(List<Row> rows) throws StreamGapException {
    return with(
        new Edits() {
          @Override
          public int count() {
            return rows.size();
          }

          @Override
          public Key key(int index) {
            return rows.get(index).key();
          }

          @Override
          public Row apply(int index, @Nullable Row present) {
            return rows.get(index);
          }
        });
  }

  /** Throws {@link StreamGapException} if an edit does, or if the keys are not ascending. */
  RowTree with(Edits edits) throws StreamGapException {
    for (int i = 1; i < edits.count(); i++) {
      if (edits.key(i - 1).compareTo(edits.key(i)) >= 0) {
        throw new StreamGapException("%s came after %s".formatted(edits.key(i), edits.key(i - 1)));
      }
    }
    Merge merge = new Merge(edits);
    Entries level = merge.into(root, null);
    int height = root.height;
    for (; level.count > WIDTH_MAX; height++) {
      Entries above = new Entries(1);
      above.addNodes(level, height);
      level = above;
    }
    Node top = level.node(0, level.count, level.count == 0 ? 0 : height);
    while (top.height > 0 && top.keys.length == 1) {
      top = top.child(0);
    }
    return new RowTree(top, size + merge.added);
  }

  /** One pass over the edits. */
  private static final class Merge {
    private final Edits edits;
    private int next;
    private int added;

    Merge(Edits edits) {
      this.edits = edits;
    }

    /** The entries of {@code node} after the edits before {@code end}; null: after all. */
    Entries into(Node node, @Nullable Key end) throws StreamGapException {
      Entries merged = new Entries(node.keys.length);
      int from = 0;
      while (next < edits.count() && (end == null || edits.key(next).compareTo(end) < 0)) {
        from = node.height == 0 ? editRow(node, from, merged) : editChild(node, from, end, merged);
      }
      merged.addAll(node, from, node.keys.length);
      return merged;
    }

    /** Returns how many entries of {@code leaf} are done. */
    private int editRow(Node leaf, int from, Entries merged) throws StreamGapException {
      int found = Arrays.binarySearch(leaf.keys, from, leaf.keys.length, edits.key(next));
      int at = found >= 0 ? found : -found - 1;
      merged.addAll(leaf, from, at);
      Row present = found >= 0 ? (Row) leaf.entries[at] : null;
      Row row = edits.apply(next++, present);
      if (row != null) {
        merged.add(row.key(), row);
      }
      added += (row == null ? 0 : 1) - (present == null ? 0 : 1);
      return present == null ? at : at + 1;
    }

    /** Returns how many entries of {@code node} are done. */
    private int editChild(Node node, int from, @Nullable Key end, Entries merged)
        throws StreamGapException {
      int at = node.floor(edits.key(next), from);
      merged.addAll(node, from, at);
      Entries child = into(node.child(at), at + 1 < node.keys.length ? node.keys[at + 1] : end);
      merged.addNodes(child, node.height - 1);
      return at + 1;
    }
  }

  /** The entries of a new node. They may be too many or too few for one. */
  private static final class Entries {
    private Key[] keys;
    private Object[] entries;
    private int count;

    Entries(int expected) {
      keys = new Key[expected];
      entries = new Object[expected];
    }

    void add(Key key, Object entry) {
      reserve(1);
      keys[count] = key;
      entries[count++] = entry;
    }

    void addAll(Node node, int from, int until) {
      if (from < until) {
        reserve(until - from);
        System.arraycopy(node.keys, from, keys, count, until - from);
        System.arraycopy(node.entries, from, entries, count, until - from);
        count += until - from;
      }
    }

    private void reserve(int more) {
      if (count + more > keys.length) {
        int length = count + Math.max(more, count > WIDTH_MAX ? count : 0);
        keys = Arrays.copyOf(keys, length);
        entries = Arrays.copyOf(entries, length);
      }
    }

    /** Adds nodes of equal width for {@code below}, which must not be changed afterwards. */
    void addNodes(Entries below, int height) {
      Entries all = below;
      if (below.count > 0 && below.count < WIDTH_MIN && count > 0) {
        Node left = (Node) entries[--count];
        all = new Entries(left.keys.length + below.count);
        all.addAll(left, 0, left.keys.length);
        all.addAll(below.node(0, below.count, height), 0, below.count);
      }
      int from = 0;
      for (int left = (all.count + WIDTH_MAX - 1) / WIDTH_MAX; left > 0; left--) {
        int until = from + (all.count - from) / left;
        add(all.keys[from], all.node(from, until, height));
        from = until;
      }
    }

    Node node(int from, int until, int height) {
      return until - from == keys.length
          ? new Node(keys, entries, height)
          : new Node(
              Arrays.copyOfRange(keys, from, until),
              Arrays.copyOfRange(entries, from, until),
              height);
    }
  }

  /** The rows of {@code range}, ascending. They are found as the stream asks for them. */
  public Stream<Row> scan(KeyRange range) {
    return StreamSupport.stream(new Scan(root, range), false);
  }

  /** Descends from the root once for each leaf. */
  private static final class Scan extends Spliterators.AbstractSpliterator<Row> {
    private final Node root;
    private final @Nullable Key end;
    private @Nullable Key nextLeaf;
    private Node leaf;
    private int at;
    private int until;

    Scan(Node root, KeyRange range) {
      super(Long.MAX_VALUE, ORDERED | NONNULL | IMMUTABLE);
      this.root = root;
      this.leaf = root;
      this.end = range.end();
      this.nextLeaf = range.start();
    }

    @Override
    public boolean tryAdvance(Consumer<? super Row> action) {
      while (at >= until) {
        if (nextLeaf == null) {
          return false;
        }
        descend(nextLeaf);
      }
      action.accept((Row) leaf.entries[at++]);
      return true;
    }

    @Override
    public void forEachRemaining(Consumer<? super Row> action) {
      while (tryAdvance(action)) {
        while (at < until) {
          action.accept((Row) leaf.entries[at++]);
        }
      }
    }

    private void descend(Key key) {
      Key following = null;
      for (leaf = root; leaf.height > 0; leaf = leaf.child(at)) {
        at = leaf.floor(key, 0);
        following = at + 1 < leaf.keys.length ? leaf.keys[at + 1] : following;
      }
      at = ceiling(key);
      until = end == null ? leaf.keys.length : ceiling(end);
      nextLeaf = until < leaf.keys.length ? null : following;
    }

    private int ceiling(Key key) {
      int found = Arrays.binarySearch(leaf.keys, key);
      return found >= 0 ? found : -found - 1;
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RowTree tree
        && size == tree.size
        && (root.equals(tree.root)
            || scan(KeyRange.all()).allMatch(row -> row.equals(tree.get(row.key()))));
  }

  @Override
  public int hashCode() {
    return size;
  }
}
