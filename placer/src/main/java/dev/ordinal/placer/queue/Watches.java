package dev.ordinal.placer.queue;

import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells which waiting calls care about a key: that of a task, a guard or a reservation. */
final class Watches {
  /** Most keys have one call, which needs no set of its own. */
  private final Map<Key, Set<Call>> calls = new HashMap<>();

  private final Map<Key, KeyState> changed = new LinkedHashMap<>();

  void add(Call call) {
    keys(call.request)
        .forEach(key -> calls.merge(key, Collections.singleton(call), Watches::union));
  }

  private static Set<Call> union(Set<Call> known, Set<Call> more) {
    Set<Call> all = known instanceof LinkedHashSet ? known : new LinkedHashSet<>(known);
    all.addAll(more);
    return all;
  }

  void remove(Call call) {
    keys(call.request).forEach(key -> calls.computeIfPresent(key, (_, all) -> without(all, call)));
  }

  private static @Nullable Set<Call> without(Set<Call> all, Call call) {
    if (all.size() == 1) {
      return all.contains(call) ? null : all;
    }
    all.remove(call);
    return all;
  }

  private static boolean holds(Guard.OnKey guard, KeyState state) {
    return switch (guard) {
      case Guard.Exists _ -> state.exists();
      case Guard.Absent _ -> !state.exists();
      case Guard.ValueEquals(_, Value value) -> Objects.equals(value, state.asValue());
      case Guard.CounterAtLeast(_, long bound) ->
          state instanceof KeyState.Counter(long value, _) && value >= bound;
      case Guard.CounterAtMost(_, long bound) ->
          state instanceof KeyState.Counter(long value, _) && value <= bound;
    };
  }

  /** The keys of its tasks and guards. */
  private static Stream<Key> conditionKeys(Request request) {
    return request.tasks().stream()
        .flatMap(task -> Stream.concat(Stream.of(task.key()), guards(task).map(Guard.OnKey::key)));
  }

  private static Stream<Key> keys(Request request) {
    return Stream.concat(conditionKeys(request), request.reservationKeys().stream());
  }

  private static Stream<Guard.OnKey> guards(Task task) {
    return task.writes().guards().stream()
        .flatMap(guard -> guard instanceof Guard.OnKey onKey ? Stream.of(onKey) : Stream.empty());
  }

  void observe(JournalRecord record) {
    if (!calls.isEmpty()) {
      for (Effect effect : record.effects()) {
        if (calls.containsKey(effect.key())) {
          changed.put(effect.key(), effect.state());
        }
      }
    }
  }

  /** The calls of which a key has changed since the last time, with these keys' newest states. */
  Map<Call, Map<Key, KeyState>> takeChanges() {
    Map<Call, Map<Key, KeyState>> affected = new LinkedHashMap<>();
    changed.forEach((key, state) -> {
      for (Call call : calls.getOrDefault(key, Collections.emptySet())) {
        affected.computeIfAbsent(call, _ -> new HashMap<>()).put(key, state);
      }
    });
    changed.clear();
    return affected;
  }

  /**
   * The answer for a call whose task exists, or whose guard fails; null if there is none.
   *
   * @param states gives null for a key that needs no check
   */
  static @Nullable Answer verdict(Call call, Function<Key, @Nullable KeyState> states) {
    for (Task task : call.request.tasks()) {
      KeyState state = states.apply(task.key());
      if (state != null && state.exists()) {
        return Answer.exists(call.id, task.key());
      }
    }
    for (Guard.OnKey guard : call.request.tasks().stream().flatMap(Watches::guards).toList()) {
      KeyState state = states.apply(guard.key());
      if (state != null && !holds(guard, state)) {
        return Answer.refused(call.id, new Refusal.GuardFailed(guard.key()).text());
      }
    }
    return null;
  }
}
