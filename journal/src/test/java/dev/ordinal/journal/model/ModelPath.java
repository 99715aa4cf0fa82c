package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Chooses the path of a conditional transaction, by looking at the whole state before it. */
final class ModelPath {
  private final NavigableMap<Key, Facts> before;
  private final int visitsMax;
  private final List<Boolean> path = new ArrayList<>();
  private final List<Key> visited = new ArrayList<>();
  private @Nullable Refusal refusal;
  private long comparedBytes;
  private int ranges;

  /** What conditions can ask about a key. */
  record Facts(long modifiedAt, long createdAt, long writes, long lease, KeyState state) {
    static final Facts MISSING = new Facts(0, 0, 0, 0, KeyState.DELETED);
  }

  ModelPath(NavigableMap<Key, Facts> before, int visitsMax) {
    this.before = before;
    this.visitsMax = visitsMax;
  }

  /** The writes on the path, unless there is a {@link #refusal} afterwards. */
  List<Step> follow(List<Step> steps) {
    List<Step> writes = new ArrayList<>();
    for (Step step : steps) {
      if (!(step instanceof Step.Branch(var conditions, var then, var otherwise))) {
        writes.add(step);
      } else if (refusal == null) {
        path.add(conditions.stream().allMatch(this::holds));
        writes.addAll(follow(path.getLast() ? then : otherwise));
      }
    }
    return writes;
  }

  List<Boolean> path() {
    return path;
  }

  @Nullable Refusal refusal() {
    return refusal;
  }

  /** What the ranges and the compared values cost their slot. */
  long visitedBytes() {
    return visited.stream().mapToLong(key -> 128 + key.length()).sum()
        + comparedBytes
        + 512L * ranges;
  }

  private Facts facts(Key key) {
    return before.getOrDefault(key, Facts.MISSING);
  }

  private boolean holds(Condition condition) {
    return switch (condition.scope()) {
      case Condition.OneKey(Key key) -> holds(condition, facts(key));
      case Condition.EveryKey(KeyRange range) -> holdsInRange(condition, range);
    };
  }

  private boolean holdsInRange(Condition condition, KeyRange range) {
    ranges++;
    List<Key> keys = before.keySet().stream().filter(range::contains).toList();
    for (Key key : keys) {
      visited.add(key);
      if (visited.size() > visitsMax) {
        refusal = new Refusal.RangeTooLarge(range);
      }
      if (!holds(condition, facts(key)) || refusal != null) {
        return false;
      }
    }
    return !keys.isEmpty() || holds(condition, Facts.MISSING);
  }

  private boolean holds(Condition condition, Facts key) {
    // The text of a pool comes with its key, and costs nothing more.
    if (condition.operand() instanceof Condition.Content
        && key.state() instanceof KeyState.Stored(Value read, _)) {
      comparedBytes += read.length();
    }
    Condition.Comparison how = condition.comparison();
    Value own = key.state().asValue();
    return switch (condition.operand()) {
      case Condition.ModifiedAt(long order) -> compare(key.modifiedAt(), how, order);
      case Condition.CreatedAt(long order) -> compare(key.createdAt(), how, order);
      case Condition.Writes(long count) -> compare(key.writes(), how, count);
      case Condition.LeaseId(long lease) -> compare(key.lease(), how, lease);
      case Condition.Content(Value value) -> own != null && compare(hex(own), how, hex(value));
    };
  }

  private static String hex(Value value) {
    return HexFormat.of().formatHex(value.bytes());
  }

  private static <T extends Comparable<T>> boolean compare(
      T left, Condition.Comparison how, T right) {
    return switch (how) {
      case EQUAL -> left.equals(right);
      case NOT_EQUAL -> !left.equals(right);
      case LESS -> left.compareTo(right) < 0;
      case GREATER -> right.compareTo(left) < 0;
    };
  }
}
