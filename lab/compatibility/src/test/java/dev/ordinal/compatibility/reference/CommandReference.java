package dev.ordinal.compatibility.reference;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.compatibility.Commands;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Every verb with its options, from the same declarations as {@code --help}. */
final class CommandReference {
  /** An option that this many verbs share is described once. */
  private static final int COMMON_FROM = 8;

  private static final String SERVER = "ordinal server";

  /** The launcher does this verb itself. The options are those of the scheduler kit. */
  private static final String RUN = "ordinal run";

  private static final String RUN_HELP =
      """
      `ordinal run FILE.java [ARGUMENT…]` compiles one Java file, and runs it with the client \
      library and the scheduler kit. The arguments go to its `main` method. See \
      [your first program](../start/first-program.md).

      A program that uses the [scheduler kit](../develop/schedulers.md) takes these arguments:\
      """;

  private final Map<String, CommandSpec> verbs = new TreeMap<>(Commands.byName());
  private final Set<List<String>> common = new LinkedHashSet<>();

  /** Picocli is slow to expand descriptions, and each row is needed three times. */
  private final Map<String, List<List<String>>> rowsOfVerbs = new HashMap<>();

  CommandReference() {
    Multiset<List<String>> rows = LinkedHashMultiset.create();
    verbs.keySet().forEach(verb -> rows(verb).forEach(rows::add));
    rows.elementSet().stream()
        .filter(
            row -> row.getFirst().matches("`--[a-z-]+( .*)?`") && rows.count(row) >= COMMON_FROM)
        .forEach(common::add);
  }

  String commonOptions() {
    return OptionTable.of(common.stream());
  }

  String verbs() {
    return verbs.keySet().stream()
        .filter(verb -> verb.contains(" "))
        .map(this::section)
        .collect(joining());
  }

  /** The options of a replica as keys of its configuration file. */
  String settings() {
    return Markdown.table(
        List.of("setting", "default", "range", "meaning"),
        rows(SERVER)
            .filter(row -> !row.getFirst().startsWith("`--config "))
            .map(row ->
                Stream.concat(Stream.of(asSetting(row.getFirst())), row.stream().skip(1))
                    .toList()));
  }

  private static String asSetting(String option) {
    String key = option.replace("`--", "`");
    return key.contains(" ") ? key.replaceFirst(" ", "=") : key.replaceFirst("`$", "=true`");
  }

  private Stream<List<String>> rows(String verb) {
    return rowsOfVerbs
        .computeIfAbsent(
            verb,
            _ -> OptionTable.shown(spec(verb)).map(each -> OptionTable.row(verb, each)).toList())
        .stream();
  }

  private CommandSpec spec(String verb) {
    return Objects.requireNonNull(verbs.get(verb));
  }

  private String section(String verb) {
    String help =
        String.join(" ", spec(verb).usageMessage().description())
            .replace("%%", "%")
            .replace("%n", " ");
    String start =
        "### %s\n\n%s\n\n".formatted(verb, verb.equals(RUN) ? RUN_HELP : Markdown.text(help));
    if (verb.equals(SERVER)) {
      return start + "Its options are the [settings](settings.md).\n\n";
    }
    String shared =
        rows(verb)
            .filter(common::contains)
            .map(row -> row.getFirst().replaceFirst(" .*`", "`"))
            .collect(joining(", "));
    return start
        + OptionTable.of(rows(verb).filter(row -> !common.contains(row)))
        + (shared.isEmpty() ? "" : "[Common options](#common-options): " + shared + ".\n\n");
  }
}
