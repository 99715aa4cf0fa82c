package dev.ordinal.ci.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.ci.SampleProject;
import dev.ordinal.ci.queue.Durations;
import dev.ordinal.ci.queue.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestChoiceTest {
  private static final String PASSES = "\n\n" + SampleProject.PASSES;

  private final SampleProject project;
  private final String round;

  TestChoiceTest(@TempDir Path root) throws IOException {
    project = new SampleProject(root);
    project.module("store");
    project.module("engine", "store");
    project.module("kit", "engine");
    round = project.source("engine", "Round", "class Round {}");
    project.source("kit", "Cluster", "record Cluster(Round round) {}");
    project.test("store", "LogTest", "String file = \"data/log.txt\";" + PASSES);
    project.test("engine", "AsideTest", PASSES);
    project.test("kit", "ClusterTest", "Cluster cluster;" + PASSES);
    project.test("kit", "RoundTest", "Round round;" + PASSES);
    project.test(
        "kit", "RoundIT", "Round round;" + PASSES + "\n  @Tag(\"long\")\n  @Test void lasts() {}");
    project.test("kit", "NodeIT", "Round round; dev.ordinal.testbed.Archive archive;" + PASSES);
  }

  @Test
  void theNearestShortTestsGoFirst() throws IOException {
    assertThat(choice().nearest(Set.of(round)))
        .extracting(Job::name)
        .containsExactly("kit RoundTest", "kit RoundIT", "kit ClusterTest", "engine AsideTest");
  }

  @Test
  void aChangedTestGoesBeforeAllEvenIfItNeedsThePackages() throws IOException {
    Job.Tests first =
        choice().nearest(Set.of(round, "kit/src/test/java/sample/NodeIT.java")).getFirst();

    assertThat(first.name()).isEqualTo("kit NodeIT");
    assertThat(choice().needsPackages(first)).isTrue();
  }

  @Test
  void anotherFileLeadsToTheTestsThatNameIt() throws IOException {
    assertThat(choice().nearest(Set.of("data/log.txt")))
        .extracting(Job::name)
        .containsExactly("store LogTest");
  }

  @Test
  void aLongMethodIsChosenOnlyOnRequest() throws IOException {
    assertThat(choice().named("sample.RoundIT#lasts", true))
        .extracting(Job::name)
        .containsExactly("kit RoundIT (long)");
    assertThatThrownBy(() -> choice().named("RoundIT#lasts", false)).hasMessageContaining("--long");
    assertThatThrownBy(() -> choice().named("RoundIT#typo", true)).hasMessageContaining("no test");
  }

  private TestChoice choice() throws IOException {
    return new TestChoice(project.read(), new Durations(project.path(".")));
  }
}
