package dev.ordinal.compatibility.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills in the numbers of a page from the code's constants. A comment after a number names a class
 * and a path of fields, such as {@code Limits.STANDARD.groupsMax}.
 */
final class LimitNumbers {
  private static final Pattern NUMBER =
      Pattern.compile("[0-9,]+(| KiB| MiB)<!-- (\\w+)\\.(\\S+) -->");

  private final List<ClassPath.ClassInfo> classes;

  LimitNumbers() throws IOException {
    ClassPath path = ClassPath.from(LimitNumbers.class.getClassLoader());
    classes =
        Stream.of("server", "journal", "placer", "consensus", "batch", "manager.catalog")
            .flatMap(module -> path.getTopLevelClassesRecursive("dev.ordinal." + module).stream())
            .toList();
  }

  String fill(String page) {
    return NUMBER.matcher(page).replaceAll(this::current);
  }

  private String current(MatchResult number) {
    long unit =
        switch (number.group(1)) {
          case " KiB" -> 1 << 10;
          case " MiB" -> 1 << 20;
          default -> 1;
        };
    List<Long> values =
        classes.stream()
            .filter(each -> each.getSimpleName().equals(number.group(2)))
            .flatMap(each -> value(each.load(), number.group(3)).stream())
            .toList();
    assertThat(values).as("constants for %s", number.group()).hasSize(1);
    assertThat(values.getFirst() % unit).as("the unit of %s", number.group()).isZero();
    return String.format(Locale.ROOT, "%,d$1<!-- $2.$3 -->", values.getFirst() / unit);
  }

  private static Optional<Long> value(Class<?> start, String path) {
    Object at = start;
    for (String name : Splitter.on('.').split(path)) {
      try {
        at = member(at, name);
      } catch (ReflectiveOperationException _) {
        return Optional.empty(); // another class of that name may have it
      }
    }
    return Optional.of(((Number) at).longValue());
  }

  /** A nested class or static field of a class, or a field of an object. */
  private static Object member(Object owner, String name) throws ReflectiveOperationException {
    Class<?> type = owner instanceof Class<?> itself ? itself : owner.getClass();
    for (Class<?> nested : type.getDeclaredClasses()) {
      if (nested.getSimpleName().equals(name)) {
        return nested;
      }
    }
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
