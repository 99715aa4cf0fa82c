package dev.ordinal.ci.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ci.SampleProject;
import dev.ordinal.ci.campaign.CampaignRun;
import dev.ordinal.ci.campaign.Campaigns;
import dev.ordinal.ci.project.Tags;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue runs real JVMs on a project of small test classes. */
@Tag("runner")
class TestQueueIT {
  private static final String PASSES = SampleProject.PASSES;

  private final SampleProject project;

  TestQueueIT(@TempDir Path root) throws IOException {
    project = new SampleProject(root);
    project.module("a");
    project.module("b");
    project.write(".ci/campaigns", "integration\nchaos\n");
  }

  @Test
  void heavyAndLongClassesGoFirstEachWithTheFolderAndFlagsOfItsModule() throws Exception {
    String shows =
        """
          @Test void shows() {
            System.out.print(System.getProperty("user.dir") + " " + System.getProperty("name"));
          }
        """;
    project.test("a", "ShowsIT", shows);
    project.test("a", "MixedIT", PASSES + "\n  @Tag(\"heavy\")\n  @Test void needsMuch() {}");
    project.test("b", "ShowsIT", shows);
    project.test("b", "UnknownIT", PASSES);
    project.write(Durations.FILE, "1 a ShowsIT\n20 a MixedIT\n300 b ShowsIT\n7 a DeletedIT\n");

    assertThat(project.run()).isZero();

    assertThat(project.jobs())
        .containsExactly("a MixedIT (heavy)", "b ShowsIT", "b UnknownIT", "a MixedIT", "a ShowsIT");
    assertThat(project.printed()).endsWith("\n5 passed, 0 failed, 0 skipped\n");
    assertThat(project.path(Durations.FILE))
        .content()
        .contains(" b UnknownIT\n")
        .doesNotContain("DeletedIT");
    for (String module : List.of("a", "b")) {
      Path folder = project.path(module).toRealPath();
      assertThat(folder.resolve("target/runner-reports/sample.ShowsIT-output.txt"))
          .hasContent(folder + " " + module);
    }
  }

  @Test
  void failuresAndCrashesFailTheRunButStopNoOtherClass() throws Exception {
    project.test("a", "AssertsIT", " @Test void fails() { assert false : \"wrong sum\"; }");
    project.test(
        "a", "BadSetupIT", "@BeforeAll static void fails() { throw new Error(); }\n\n" + PASSES);
    project.test("a", "BrokenIT", PASSES);
    project.test("a", "ExitsIT", " @Test void exits() { System.exit(0); }");
    project.test(
        "a", "GoodIT", PASSES + " @Test void skips() { Assumptions.abort(\"no etcd\"); }", "chaos");
    project.compile();
    project.write("a/target/test-classes/sample/BrokenIT.class", "no class file");

    assertThat(project.run()).isOne();

    assertThat(project.printed())
        .contains("wrong sum", "its JVM ended with exit code 0", "no etcd")
        .contains(".ci/check sample.ExitsIT", ".ci/check sample.BrokenIT")
        .contains("chaos (short): 1 passed, 0 failed, 1 skipped; not recorded")
        .endsWith("\n1 passed, 4 failed, 1 skipped\n");
    assertThat(new Campaigns(project.read()).due()).hasSize(2);
  }

  @Test
  void aJvmThatCrashesAfterItsLastClassFailsTheRunAndErasesThePass() throws Exception {
    project.test(
        "a",
        "LateIT",
        """
          @Test void passes() { Runtime jvm = Runtime.getRuntime();
            jvm.addShutdownHook(new Thread(() -> jvm.halt(134))); }
        """);

    assertThat(project.run()).isOne();
    assertThat(project.printed()).contains("FAILED: a JVM of a crashed after its last class");
    assertThat(new Campaigns(project.read()).due()).hasSize(1);
  }

  @Test
  void aClassOrScriptThatHangsFails() throws Exception {
    project.test(
        "a", "HangsIT", " @Test void hangs() throws Exception { Thread.currentThread().join(); }");
    project.compile();
    TestQueue.Settings settings = new TestQueue.Settings(1, List.of(), _ -> Duration.ZERO);
    TestQueue queue = new TestQueue(project.path("."), settings, project.out(), _ -> {});
    Tags none = new Tags(Set.of());
    queue.add(new Job.Tests(project.read().tests().getFirst(), "", none), SweepBudget.NONE);
    queue.add(new Job.Script("script", "exec tail -f /dev/null", none), SweepBudget.NONE);

    assertThat(queue.finish()).isEqualTo(new Tally(0, 2, 0));
    assertThat(project.printed()).contains("its JVM was killed", "and was killed");
  }

  @Test
  void tagsAndFormsChooseTheTests() throws Exception {
    project.test("a", "ShortIT", PASSES, "chaos");
    project.test("a", "LongIT", PASSES, "chaos", "long");
    project.test("a", "SpeedIT", PASSES, "chaos", "speed");
    project.test("a", "PlainIT", PASSES);

    assertThat(project.run()).isZero();
    assertThat(project.jobs()).containsExactly("a PlainIT", "a ShortIT (chaos)");

    assertThat(project.run("chaos")).isZero();
    assertThat(project.jobs()).containsExactly("a LongIT (chaos long)", "a ShortIT (chaos)");
  }

  @Test
  void onlyAClassThatRunsAloneGetsTheOptimisingCompiler() throws Exception {
    String expects =
        """
          @Test void compiles() {
            var jvm = java.lang.management.ManagementFactory.getRuntimeMXBean();
            assert jvm.getInputArguments().contains("-XX:TieredStopAtLevel=4") == %b; }
        """;
    project.test("a", "AloneIT", expects.formatted(true), "chaos", "long", "alone");
    project.test("a", "OtherIT", expects.formatted(false), "chaos", "long");

    assertThat(project.run("chaos")).isZero();
    assertThat(project.printed()).endsWith("\n2 passed, 0 failed, 0 skipped\n");
  }

  @Test
  void aSweepGoesOnWithUnusedSeedsAndRepeatsOneThatFailed() throws Exception {
    project.test(
        "a",
        "SweepIT",
        """
          @Test void sweeps() {
            dev.ordinal.testsupport.Seeds.sweep(seed -> { assert seed != 10001; }); }
        """,
        "chaos",
        "sweep");
    project.compile();

    assertThat(sweepWithoutTime()).contains("seeds 10000 to 10000 passed");
    assertThat(sweepWithoutTime()).contains("repeat it with -Dordinal.seed=10001");
    assertThat(sweepWithoutTime()).contains("repeat it with -Dordinal.seed=10001");
    // With time, one sweep goes from the first seed to the second.
    assertThat(project.call("check", "--long", "--for", "1h", "SweepIT#sweeps")).isOne();
  }

  private String sweepWithoutTime() throws Exception {
    Campaigns campaigns = new Campaigns(project.read());
    new CampaignRun(
            project.read().checkout(),
            campaigns,
            Optional.of(project.commit()),
            new TestQueue.Settings(1, List.of()),
            InstantSource.system(),
            project.out())
        .within(Duration.ZERO, campaigns.forms());
    return project.printed();
  }

  @Test
  void aCheckRunsTheEditedCodeAndStopsAtTheFirstFailure() throws Exception {
    project.source("a", "Sum", "class Sum { static int of() { return 2; } }");
    project.test("a", "SumTest", " @Test void adds() { assert Sum.of() == 2; }");
    project.test("a", "FarTest", PASSES);
    project.compile();
    project.commit();
    project.source("a", "Sum", "class Sum { static int of() { return 3; } }");

    assertThat(project.call("check")).isOne();
    assertThat(project.jobs()).containsExactly("a SumTest");
    assertThat(project.printed()).contains("Not run: 1 farther classes, from a FarTest on");
  }

  @Test
  void aProjectThatIsNotBuiltFailsTheRun() throws Exception {
    project.test("a", "PlainIT", PASSES);
    Files.delete(project.path("a/target/built.txt"));

    assertThat(project.call("run")).isOne();
    assertThat(project.printed()).contains("build with -Dintegration");
  }
}
