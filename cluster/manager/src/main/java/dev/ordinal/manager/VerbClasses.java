package dev.ordinal.manager;

import dev.ordinal.batch.BatchMain;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Finds one verb of {@code ordinal batch} or {@code ordinal cluster}, and builds no others. */
final class VerbClasses {
  private static final Map<String, Class<?>> BY_NAME =
      Stream.of(ClusterMain.class, BatchMain.class)
          .flatMap(program -> below("", program))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private VerbClasses() {}

  private static Stream<Map.Entry<String, Class<?>>> below(String prefix, Class<?> command) {
    Command declared = command.getAnnotation(Command.class);
    String name = prefix + declared.name();
    return Stream.concat(
        Stream.of(Map.entry(name, command)),
        Stream.of(declared.subcommands()).flatMap(verb -> below(name + " ", verb)));
  }

  /** Returns the whole names of the verbs of this kind. */
  static Set<String> names(Class<?> kind) {
    return BY_NAME.entrySet().stream()
        .filter(each -> kind.isAssignableFrom(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns a new object for the verb with this whole name, if it is of this kind. */
  static <T> Optional<T> create(String name, Class<T> kind) {
    return Optional.ofNullable(BY_NAME.get(name))
        .filter(kind::isAssignableFrom)
        .map(verb -> kind.cast(create(verb)));
  }

  private static Object create(Class<?> verb) {
    try {
      return CommandLine.defaultFactory().create(verb);
    } catch (Exception e) {
      throw new IllegalStateException("cannot create " + verb, e);
    }
  }
}
