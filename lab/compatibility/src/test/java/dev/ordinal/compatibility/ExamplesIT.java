package dev.ordinal.compatibility;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every example of the documentation that needs nothing but a store does what it is there for.
 * Those of a page run in its order, as they stand, on a store that is new. {@link TutorialsIT} runs
 * the tutorials.
 */
@Tag("manual")
class ExamplesIT {
  /** Where {@code ./ordinal up} has its first replica. */
  private static final String SHOWN_ADDRESS = "127.0.0.1:7411";

  private static final Set<String> VERBS =
      Set.of("status", "get", "put", "delete", "scan", "journal");
  private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z]{2,}");

  @TempDir private Path folder;

  static List<Page> pages() throws IOException {
    return Page.all().stream().filter(page -> !examples(page).isEmpty()).toList();
  }

  /** The last release's pages whose examples have changed since. Those must still work. */
  static List<Named<Page>> releasedPages() throws IOException {
    Set<List<Page.Block>> present = pages().stream().map(ExamplesIT::examples).collect(toSet());
    return ReleasedExamples.pages().stream()
        .filter(page -> !examples(page).isEmpty() && !present.contains(examples(page)))
        .map(page -> Named.of(page + " of the last release", page))
        .toList();
  }

  static List<Page.Block> examples(Page page) {
    return page.path().startsWith(TutorialsIT.TUTORIALS)
        ? List.of()
        : page.blocks().stream().filter(ExamplesIT::canRun).toList();
  }

  private static boolean canRun(Page.Block block) {
    return isJava(block)
        || isPython(block)
        || isTransaction(block)
        || block.commands().stream().anyMatch(ExamplesIT::canRun);
  }

  /** Copies of whole files of this project are compiled where they lie. */
  private static boolean isJava(Page.Block block) {
    return block.language().equals("java") && !block.text().startsWith("package ");
  }

  /** Programs with a docstring or a queue are copies of files in examples, with their own tests. */
  private static boolean isPython(Page.Block block) {
    return block.language().equals("python")
        && block.text().contains("from ordinal.store ")
        && !block.text().contains("\"\"\"")
        && !block.text().contains("client.scan(\"job/\")");
  }

  private static boolean isTransaction(Page.Block block) {
    return block.language().equals("json") && block.text().contains("\"groups\"");
  }

  private static boolean canRun(String command) {
    List<String> words = Words.of(command);
    return VERBS.contains(words.getFirst())
        && words.stream().noneMatch(PLACEHOLDER.asMatchPredicate());
  }

  @ParameterizedTest
  @MethodSource({"pages", "releasedPages"})
  void examplesWork(Page page) throws Exception {
    List<String> statements = new ArrayList<>();
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1)) {
      String address = store.addresses().getFirst();
      for (Page.Block block : page.blocks()) {
        if (isTransaction(block)) {
          Path file = Files.writeString(folder.resolve("transaction.json"), block.text());
          run(address, List.of("txn", file.toString()));
        } else if (isPython(block)) {
          runPython(block, page.blocks().get(page.blocks().indexOf(block) + 1));
        } else if (isJava(block) && block.text().contains("void main(")) {
          JavaProgram.run(block.text().replace(SHOWN_ADDRESS, address), folder);
        } else if (isJava(block)) {
          statements.add(block.text());
        }
        for (String command : block.commands()) {
          if (canRun(command)) {
            run(address, Words.of(command));
          }
        }
      }
      if (!statements.isEmpty()) {
        JavaProgram.run(JavaProgram.of(statements, address), folder);
      }
    }
  }

  /** Each of these programs needs an empty store. */
  private void runPython(Page.Block program, Page.Block output) throws Exception {
    Python.requireDebian();
    try (EmbeddedStore store = EmbeddedStore.start(Files.createTempDirectory(folder, "store"), 1)) {
      ProcessBuilder python = Python.of(folder, Python.DEBIAN, "-c", program.text());
      python.environment().put("ORDINAL_ADDRESSES", store.addresses().getFirst());
      assertThat(Program.run(0, python)).isEqualToIgnoringNewLines(output.text());
    }
  }

  private static void run(String address, List<String> words) {
    List<String> arguments = new ArrayList<>(words);
    arguments.addAll(List.of("--addresses", address));
    StringWriter said = new StringWriter();
    int code =
        OrdinalMain.commandLine()
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said))
            .execute(arguments.toArray(String[]::new));
    assertThat(code).as("%s: %s", words, said).isZero();
  }
}
