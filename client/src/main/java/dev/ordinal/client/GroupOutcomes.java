package dev.ordinal.client;

import dev.ordinal.proto.store.v1.Placement;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of a transaction's groups, with what the store has said about pools. The released
 * records of {@link Outcome} can get no further component, so their list carries that. An entry is
 * decoded when it is asked for, because a scheduler often reads only the placements. Immutable.
 */
final class GroupOutcomes extends AbstractList<GroupOutcome> implements RandomAccess {
  private final List<dev.ordinal.proto.store.v1.GroupOutcome> messages;
  private volatile @Nullable Map<Key, List<Key>> placements;

  GroupOutcomes(List<dev.ordinal.proto.store.v1.GroupOutcome> messages) {
    this.messages = messages;
  }

  /** As {@link List#copyOf}, but it keeps what is known about pools. */
  static List<GroupOutcome> copyOf(List<GroupOutcome> groups) {
    return groups instanceof GroupOutcomes ? groups : List.copyOf(groups);
  }

  /** See {@link Outcome.Committed#placements}. */
  Map<Key, List<Key>> placements() {
    Map<Key, List<Key>> known = placements;
    if (known == null) {
      Map<Key, List<Key>> all = new LinkedHashMap<>(2 * messages.size());
      for (var message : messages) {
        for (Placement each : message.getPlacementsList()) {
          Key[] pools = new Key[each.getPoolsCount()];
          Arrays.setAll(pools, i -> Key.of(each.getPools(i)));
          all.put(Key.of(each.getKey()), List.of(pools));
        }
      }
      known = Collections.unmodifiableMap(all);
      placements = known;
    }
    return known;
  }

  /** See {@link Outcome#poolDiagnosis}. */
  static Optional<PoolDiagnosis> poolDiagnosis(List<GroupOutcome> groups, int group) {
    if (!(groups instanceof GroupOutcomes known)) {
      return Optional.empty();
    }
    var message = known.messages.get(group).getRefusal();
    return OutcomeCodec.poolRefusal(message).map(refusal -> new PoolDiagnosis(refusal, message));
  }

  @Override
  public GroupOutcome get(int index) {
    return OutcomeCodec.group(messages.get(index));
  }

  @Override
  public int size() {
    return messages.size();
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(", ", "[", "]");
    for (int i = 0; i < size(); i++) {
      text.add(
          poolDiagnosis(this, i).map(why -> "Refused[" + why + "]").orElseGet(get(i)::toString));
    }
    return text.toString();
  }
}
