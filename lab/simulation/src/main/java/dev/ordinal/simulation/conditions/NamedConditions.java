package dev.ordinal.simulation.conditions;

import dev.ordinal.consensus.quorum.Configuration;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Accesses single conditions by their names in {@link Conditions}, as numbers, to print them or to
 * change them for a seed. New conditions are found automatically.
 */
public final class NamedConditions {
  /** The size of the first configuration. */
  private static final String MEMBERS = "members";

  private NamedConditions() {}

  /** All conditions in order; booleans are 1 or 0. */
  public static Map<String, Long> valuesOf(Conditions conditions) {
    Map<String, Long> values = new LinkedHashMap<>();
    values.put(MEMBERS, (long) conditions.group().members().nodes().size());
    collect(conditions, values);
    return values;
  }

  /** Returns {@code conditions} with the values of {@code changed}; throws if a name is unknown. */
  public static Conditions with(Conditions conditions, Map<String, Long> changed) {
    for (String name : changed.keySet()) {
      if (!valuesOf(conditions).containsKey(name)) {
        throw new IllegalArgumentException(
            "no condition is called %s; there are %s"
                .formatted(name, valuesOf(conditions).keySet()));
      }
    }
    return (Conditions) rebuild(conditions, changed);
  }

  private static void collect(Record conditions, Map<String, Long> values) {
    for (RecordComponent component : conditions.getClass().getRecordComponents()) {
      switch (get(conditions, component)) {
        case Conditions.Group _ -> {}
        case Record part -> collect(part, values);
        case Boolean is -> values.put(component.getName(), is ? 1L : 0L);
        case Number number -> values.put(component.getName(), number.longValue());
        case Object other -> throw new IllegalStateException("no number: " + other);
      }
    }
  }

  private static Record rebuild(Record conditions, Map<String, Long> changed) {
    RecordComponent[] components = conditions.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      Object before = get(conditions, components[i]);
      Long now = changed.get(components[i].getName());
      values[i] =
          switch (before) {
            case Conditions.Group group -> resize(group, changed);
            case Record part -> rebuild(part, changed);
            case Object old when now == null -> old;
            case Boolean _ -> now != 0;
            case Integer _ -> (int) atMost(Integer.MAX_VALUE, components[i].getName(), now);
            case Object _ -> now;
          };
    }
    try {
      return conditions.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("conditions are public records", e);
    }
  }

  /** A group of a given size uses majorities. */
  private static Conditions.Group resize(Conditions.Group group, Map<String, Long> changed) {
    Long members = changed.get(MEMBERS);
    if (members == null) {
      return group;
    }
    var nodes =
        IntStream.rangeClosed(1, (int) atMost(Configuration.VOTERS_MAX, MEMBERS, members))
            .boxed()
            .toList();
    return new Conditions.Group(Configuration.ofMajorities(1, nodes), group.settings());
  }

  private static long atMost(long max, String name, long value) {
    if (value > max) {
      throw new IllegalArgumentException(
          "%s must be at most %d, was %d".formatted(name, max, value));
    }
    return value;
  }

  private static Object get(Record record, RecordComponent component) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("conditions are public records", e);
    }
  }
}
