package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The code cites rules of the protocol (R1) and invariants (I1) by number. */
class CitedRulesTest {
  private static final Path PROJECT = Path.of("..", "..");
  private static final List<String> MODULES =
      List.of("consensus", "journal", "store-server", "lab/simulation", "chaos-tests");

  @Test
  void everyCitedRuleAndInvariantIsDocumented() throws IOException {
    Set<String> documented = matches(doc("protocol.md"), "(?m)^- \\*\\*(R\\d+) ");
    documented.addAll(matches(doc("protocol.md"), "(?m)^\\| (I\\d+) \\|"));
    Set<String> cited = new TreeSet<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(PROJECT.resolve(module).resolve("src"))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          cited.addAll(matches(file, "\\b([RI]\\d{1,2})\\b"));
        }
      }
    }
    assertThat(cited).contains("R1", "I1").isSubsetOf(documented);
  }

  private static Path doc(String name) {
    return PROJECT.resolve("docs/internals").resolve(name);
  }

  private static Set<String> matches(Path file, String pattern) throws IOException {
    return new TreeSet<>(
        Pattern.compile(pattern)
            .matcher(Files.readString(file))
            .results()
            .map(match -> match.group(1))
            .toList());
  }
}
