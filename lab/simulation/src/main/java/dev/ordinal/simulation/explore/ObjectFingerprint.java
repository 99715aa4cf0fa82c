package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.simulation.trace.Fingerprint;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Computes a fingerprint of everything that an object contains, including private fields. Objects
 * with equal fingerprints behave the same. It uses reflection, so new fields are included
 * automatically; an unknown type is an error. Among n states, two different ones are confused with
 * a probability of about n²/2⁶⁵.
 */
final class ObjectFingerprint {
  /** Types whose objects are equal in all replicas and never change. */
  private static final List<Class<?>> CONSTANT = List.of(Settings.class, RandomGenerator.class);

  private static final ClassValue<Field[]> FIELDS =
      new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
          return fieldsOf(type);
        }
      };

  private final IdentityHashMap<Object, Integer> seen = new IdentityHashMap<>();

  private ObjectFingerprint() {}

  /** The fingerprint of {@code root} and everything reachable from it. */
  static long of(Object root) {
    return new ObjectFingerprint().value(root);
  }

  private static Field[] fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> c = type; c != null && c != Object.class; c = c.getSuperclass()) {
      for (Field field : c.getDeclaredFields()) {
        boolean constant = CONSTANT.stream().anyMatch(known -> known == field.getType());
        if (!Modifier.isStatic(field.getModifiers()) && !constant) {
          field.setAccessible(true);
          fields.add(field);
        }
      }
    }
    return fields.toArray(Field[]::new);
  }

  private long value(@Nullable Object object) {
    return switch (object) {
      case null -> 1;
      case Long number -> Fingerprint.mix(2, number);
      case Integer number -> Fingerprint.mix(2, number);
      case Boolean flag -> flag ? 3 : 4;
      case String text -> Fingerprint.mix(5, text.hashCode());
      case Enum<?> constant -> Fingerprint.mix(6, constant.name().hashCode());
      case EntryHash hash -> Fingerprint.mix(7, hash.hashCode());
      case Payload payload -> Fingerprint.mix(8, Arrays.hashCode(payload.bytes()));
      default -> structure(object);
    };
  }

  private long structure(Object object) {
    return switch (object) {
      case Map<?, ?> map -> map(map);
      case Collection<?> elements -> collection(elements);
      case Record row -> fields(row);
      default -> object.getClass().isArray() ? array(object) : part(object);
    };
  }

  /** Repeated objects count by their first position, so that shared parts and cycles end. */
  private long part(Object object) {
    Integer before = seen.putIfAbsent(object, seen.size());
    return before == null ? fields(object) : Fingerprint.mix(9, before);
  }

  private long array(Object array) {
    int length = Array.getLength(array);
    long mixed = length;
    for (int i = 0; i < length; i++) {
      mixed = Fingerprint.mix(mixed, value(Array.get(array, i)));
    }
    return mixed;
  }

  private long map(Map<?, ?> map) {
    if (!(map instanceof SequencedMap) && map.size() > 1) {
      throw new IllegalStateException("a map without an order: " + map.getClass());
    }
    long mixed = 10;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      mixed = Fingerprint.mix(mixed, value(entry.getKey()), value(entry.getValue()));
    }
    return mixed;
  }

  private long collection(Collection<?> elements) {
    if (!(elements instanceof SequencedCollection) && elements.size() > 1) {
      throw new IllegalStateException("a collection without an order: " + elements.getClass());
    }
    long mixed = 11;
    for (Object element : elements) {
      mixed = Fingerprint.mix(mixed, value(element));
    }
    return mixed;
  }

  private long fields(Object object) {
    if (!object.getClass().getName().startsWith("dev.ordinal.")) {
      throw new IllegalStateException("no way to read a " + object.getClass());
    }
    long mixed = object.getClass().getName().hashCode();
    for (Field field : FIELDS.get(object.getClass())) {
      mixed = Fingerprint.mix(mixed, read(field, object));
    }
    return mixed;
  }

  private long read(Field field, Object object) {
    try {
      Class<?> type = field.getType();
      if (type == long.class || type == int.class) {
        return field.getLong(object);
      }
      if (type == boolean.class) {
        return field.getBoolean(object) ? 3 : 4;
      }
      return value(field.get(object));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("made accessible above: " + field, e);
    }
  }
}
