package dev.ordinal.ci;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The words of a command line. Each method takes its words out. */
final class Arguments {
  private static final Pattern TIME = Pattern.compile("([1-9]\\d{0,4})([smh])");

  private final List<String> words;

  Arguments(List<String> words) {
    this.words = new ArrayList<>(words);
  }

  boolean flag(String name) {
    return words.remove(name);
  }

  Optional<String> value(String name) {
    int at = words.indexOf(name);
    if (at < 0) {
      return Optional.empty();
    }
    words.remove(at);
    if (at == words.size() || words.get(at).startsWith("-")) {
      throw new IllegalArgumentException(name + " needs a value; see --help");
    }
    return Optional.of(words.remove(at));
  }

  Optional<Duration> time(String name) {
    Optional<String> text = value(name);
    if (text.isPresent() && !TIME.matcher(text.get()).matches()) {
      throw new IllegalArgumentException(
          name + " cannot read '" + text.get() + "'; give a time such as 90s, 20m or 1h");
    }
    return text.map(time -> Duration.parse("PT" + time));
  }

  List<String> jvmFlags() {
    List<String> flags = words.stream().filter(word -> word.matches("-[DX].+")).toList();
    words.removeAll(flags);
    return flags;
  }

  /** Returns the words that are left. None of them may be an option. */
  List<String> names() {
    for (String word : words) {
      if (word.startsWith("-")) {
        throw new IllegalArgumentException("'" + word + "' is unknown or repeated; see --help");
      }
    }
    return List.copyOf(words);
  }
}
