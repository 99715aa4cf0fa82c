package dev.ordinal.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Options may stand before the verb that has them: {@code --json get k} means {@code get --json k}.
 */
final class VerbsFirst {
  /** The program, and the verbs that were typed. */
  private final List<CommandLine> path = new ArrayList<>();

  /** The name of each of {@code path}, and the options before the next. */
  private final List<List<String>> parts = new ArrayList<>();

  private VerbsFirst(CommandLine program) {
    path.add(program);
    parts.add(new ArrayList<>());
  }

  /** {@code words} with each option behind the last verb that has it. */
  static String[] order(CommandLine program, String... words) {
    return new VerbsFirst(program).order(List.of(words));
  }

  private String[] order(List<String> words) {
    List<List<String>> options = new ArrayList<>();
    int next = 0;
    while (next < words.size() && !path.getLast().getSubcommands().isEmpty()) {
      String word = words.get(next);
      CommandLine verb = path.getLast().getSubcommands().get(word);
      int size = 1;
      if (verb != null) {
        path.add(verb);
        parts.add(new ArrayList<>(List.of(word)));
      } else if (word.length() > 1 && word.startsWith("-") && !word.equals("--")) {
        size = takesTheNextWord(path.getLast(), word) && next + 1 < words.size() ? 2 : 1;
        options.add(words.subList(next, next + size));
      } else {
        break;
      }
      next += size;
    }
    options.forEach(option -> parts.get(place(option.getFirst())).addAll(option));
    return Stream.concat(parts.stream().flatMap(List::stream), words.stream().skip(next))
        .toArray(String[]::new);
  }

  /** The index of the innermost command with this option, or of the last if none has it. */
  private int place(String option) {
    String name = option.split("=", 2)[0];
    for (int i = path.size() - 1; i > 0; i--) {
      if (path.get(i).getCommandSpec().findOption(name) != null) {
        return i;
      }
    }
    return path.getFirst().getCommandSpec().findOption(name) == null ? path.size() - 1 : 0;
  }

  /** Whether {@code command} or a verb of it has an option that needs a word beside its name. */
  private static boolean takesTheNextWord(CommandLine command, String word) {
    OptionSpec option = command.getCommandSpec().findOption(word);
    return option == null
        ? command.getSubcommands().values().stream().anyMatch(verb -> takesTheNextWord(verb, word))
        : option.arity().min() > 0;
  }
}
