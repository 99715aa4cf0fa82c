package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.measure.Report;
import dev.ordinal.replay.play.PolicyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("demo")
class ReplayMainIT {
  private static final Path EXAMPLES = ReplayCommand.PROJECT.resolve("examples/replay");

  @Test
  void theManualShowsWhatItsExamplePrints() throws IOException {
    ReplayCommand command = replay(EXAMPLES.resolve("SmallFirst.java"));

    assertThat(command.exitCode()).as(command.err()).isZero();

    String manual = Files.readString(ReplayCommand.PROJECT.resolve("docs/develop/replay.md"));
    assertThat(manual).contains(command.out());
  }

  @Test
  void competingSchedulersShareTheTasks() {
    Report report =
        replay("--scheduler=batch,random,random", "--compete", "--load=0.25", "--json").report();

    assertThat(report.runs())
        .extracting(Report.Run::name)
        .containsExactly("batch", "random", "random-2", "competing");
    assertThat(report.runs().getLast().schedulers().values())
        .hasSize(3)
        .allSatisfy(each -> assertThat(each.tasks().count()).isBetween(9, 11));
    assertThat(report.runs()).allMatch(run -> run.tasks().leftWaiting() == 0);
  }

  @Test
  void eachFormOfAPolicyLoadsAsEditorsSaveIt(@TempDir Path folder) throws IOException {
    for (String source :
        List.of(
            "static Policy policy() { return _ -> List.of(); } void main() {}",
            "public class Other {"
                + " static Policy policy(List<String> words) { return _ -> List.of(); } }",
            "class Mine implements Policy {"
                + " public List<Wish> wishes(Catalog c) { return List.of(); } }")) {
      String imports =
          "import dev.ordinal.kit.*; import dev.ordinal.manager.catalog.*; import java.util.*;\r\n";
      Path file =
          Files.writeString(folder.resolve("Mine.java"), imports + source, StandardCharsets.UTF_16);

      assertThat(PolicyFile.load(file).name()).isEqualTo("Mine");
    }
  }

  @Test
  void mistakesAreNamed(@TempDir Path folder) throws IOException {
    assertRefused(
        Files.writeString(folder.resolve("A.java"), "class A {\n int x = y; }"),
        "A.java line 2: cannot find symbol");
    assertRefused(
        Files.writeString(folder.resolve("B.java"), "class B {}"), "B.java has no policy");
    assertRefused(
        Files.writeString(
            folder.resolve("C.java"),
            """
            import dev.ordinal.kit.Policy;
            class C {
              static Policy policy() {
                return _ -> { throw new AssertionError("oops"); };
              }
            }
            """),
        "oops at C.java:4");
    assertRefused("best-fit", "is no Java file");
    assertRefused("--scheduler=worst-fit", "use batch, batch-preempt");
    assertRefused("--scheduler=none", "no scheduler to run");
    assertRefused("--compete", "two schedulers or more");
    assertRefused("--cluster=other", "--nodes is for a trace in files, and --cluster for a real");
    assertRefused("--page=" + folder.resolve("B.java"), "must end in .html");
    assertRefused("--page=" + folder.resolve("missing/page.html"), "a folder that exists");
  }

  private static void assertRefused(Object word, String message) {
    ReplayCommand command = replay(word);
    assertThat(command.err()).contains(message);
    assertThat(command.exitCode()).isEqualTo(2);
  }

  private static ReplayCommand replay(Object... words) {
    return ReplayCommand.run(
        Stream.concat(
            Stream.of(
                "--nodes=" + EXAMPLES.resolve("nodes.csv"),
                "--pods=" + EXAMPLES.resolve("pods.csv")),
            Stream.of(words)));
  }
}
