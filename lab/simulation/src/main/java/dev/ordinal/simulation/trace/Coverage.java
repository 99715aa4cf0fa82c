package dev.ordinal.simulation.trace;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Observation;
import dev.ordinal.consensus.core.ReplicaView.Role;
import dev.ordinal.consensus.core.RequestAnswer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts what occurred: messages and events by the role that received them, effects, observations,
 * answers, faults and rare paths. A sweep does not test what never occurs in it.
 */
public final class Coverage {
  private final Map<Role, Map<Class<?>, Long>> met = new EnumMap<>(Role.class);
  private final Map<Class<?>, Long> kinds = new HashMap<>();
  private final Map<String, Long> counts = new TreeMap<>();

  public Coverage() {
    for (Role role : Role.values()) {
      met.put(role, new HashMap<>());
    }
  }

  /**
   * Everything that a sweep of some thousand seeds has to reach. No pair of role and message is
   * impossible: any message may come so late that its receiver has become something else.
   */
  public static List<String> expected() {
    List<String> names = new ArrayList<>();
    for (Role role : Role.values()) {
      kinds(Message.class).forEach(message -> names.add(cell(role, message)));
      kinds(Event.class).stream()
          .filter(event -> event != Event.Received.class)
          .forEach(event -> names.add(cell(role, event)));
    }
    Stream.of(Action.class, LogChange.class, RequestAnswer.class, Observation.class)
        .flatMap(type -> kinds(type).stream())
        .forEach(kind -> names.add(name(kind)));
    for (Observation.Reason reason : Observation.Reason.values()) {
      names.add(name(reason));
    }
    for (SimulatedFault fault : SimulatedFault.values()) {
      names.add("fault " + fault);
    }
    for (RarePath path : RarePath.values()) {
      names.add("path " + path);
    }
    return names;
  }

  private static Set<Class<?>> kinds(Class<?> type) {
    if (!type.isSealed()) {
      return Set.of(type);
    }
    Set<Class<?>> kinds = new LinkedHashSet<>();
    for (Class<?> kind : type.getPermittedSubclasses()) {
      kinds.addAll(kinds(kind));
    }
    return Collections.unmodifiableSet(kinds);
  }

  /**
   * One step took {@code events}. Which role met the later ones is known only if it was the same
   * {@code before} and {@code after}.
   */
  public void step(Role before, Role after, List<Event> events) {
    List<Event> taken = before == after ? events : events.subList(0, 1);
    Map<Class<?>, Long> row = met.getOrDefault(before, Map.of());
    for (Event event : taken) {
      Object kind = event instanceof Event.Received(int _, Message message) ? message : event;
      row.merge(kind.getClass(), 1L, Long::sum);
    }
  }

  public void effect(Action effect) {
    countKind(effect);
    switch (effect) {
      case Action.Observe(Observation observation) -> observation(observation);
      case Action.Answer(long _, RequestAnswer verdict) -> countKind(verdict);
      case Action.Persist(long _, List<LogChange> changes) -> changes.forEach(this::countKind);
      default -> {}
    }
  }

  private void observation(Observation observation) {
    countKind(observation);
    if (observation instanceof Observation.SteppedDown(var _, var reason)) {
      count(name(reason));
    }
  }

  public void fault(SimulatedFault fault) {
    count("fault " + fault);
  }

  public void fault(LastingFault fault) {
    count(name(fault));
  }

  public void path(RarePath path) {
    count("path " + path);
  }

  public void add(Coverage other) {
    other.counts().forEach((name, count) -> counts.merge(name, count, Long::sum));
  }

  /**
   * Which of {@link #expected} never occurred. If these are runs with lasting faults, it lists the
   * missing kinds of those instead, because such runs do not look for rare paths.
   */
  public List<String> missing() {
    Map<String, Long> found = counts();
    List<String> lasting = Stream.of(LastingFault.values()).map(Coverage::name).toList();
    List<String> wanted = lasting.stream().anyMatch(found::containsKey) ? lasting : expected();
    return wanted.stream().filter(name -> !found.containsKey(name)).toList();
  }

  /** By name, in order. */
  public Map<String, Long> counts() {
    Map<String, Long> all = new TreeMap<>(counts);
    kinds.forEach((kind, count) -> all.merge(name(kind), count, Long::sum));
    met.forEach(
        (role, row) -> row.forEach((kind, count) -> all.merge(cell(role, kind), count, Long::sum)));
    return all;
  }

  private void countKind(Object thing) {
    kinds.merge(thing.getClass(), 1L, Long::sum);
  }

  private void count(String name) {
    counts.merge(name, 1L, Long::sum);
  }

  private static String name(Class<?> kind) {
    String verb =
        Action.class.isAssignableFrom(kind)
            ? "wanted "
            : LogChange.class.isAssignableFrom(kind)
                ? "wrote "
                : RequestAnswer.class.isAssignableFrom(kind) ? "answered " : "observed ";
    return verb + kind.getSimpleName();
  }

  private static String name(Observation.Reason reason) {
    return "stepped down for " + reason;
  }

  private static String name(LastingFault fault) {
    return "lasting fault " + fault;
  }

  private static String cell(Role role, Class<?> taken) {
    return role + " takes " + taken.getSimpleName();
  }
}
