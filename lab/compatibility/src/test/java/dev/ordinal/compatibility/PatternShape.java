package dev.ordinal.compatibility;

import java.lang.reflect.Field;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What record patterns and exhaustive switches rely on. A change of it breaks programs, although
 * Java counts it as binary compatible.
 *
 * @param components of a record, in their order
 * @param cases the subtypes of a sealed type or the constants of an enum, sorted
 */
record PatternShape(List<String> components, List<String> cases) {
  static PatternShape of(Class<?> type) {
    return new PatternShape(components(type).toList(), cases(type).sorted().toList());
  }

  private static Stream<String> components(Class<?> type) {
    return Stream.ofNullable(type.getRecordComponents())
        .flatMap(Stream::of)
        .map(component -> component.getGenericType().getTypeName() + " " + component.getName());
  }

  private static Stream<String> cases(Class<?> type) {
    if (type.isEnum()) {
      return Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName);
    }
    return Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Stream::of).map(Class::getName);
  }

  /** Describes each change since {@code release}, by the name of its type. */
  static Map<String, String> changesSince(Release release) throws Exception {
    Map<String, String> changes = new TreeMap<>();
    try (URLClassLoader released = release.classLoader()) {
      for (String name : ExposedTypes.of(release)) {
        PatternShape before = of(released.loadClass(name));
        PatternShape now = of(PatternShape.class.getClassLoader().loadClass(name));
        if (!before.equals(now)) {
          changes.put(name, "was %s, is %s".formatted(before, now));
        }
      }
    }
    return changes;
  }
}
