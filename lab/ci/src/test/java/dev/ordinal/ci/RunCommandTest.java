package dev.ordinal.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Campaigns of small scripts pass, fail and take turns. */
class RunCommandTest {
  private final SampleProject project;

  RunCommandTest(@TempDir Path root) throws IOException {
    project = new SampleProject(root);
    project.module("a");
    project.write("red.txt", "");
    project.write("blue.txt", "");
    project.write(
        ".ci/campaigns",
        """
        chaos
          always
          short true
        red
          uses red.txt
          short test ! -e a/target/flake
          long true
        blue
          uses blue.txt
          short echo $LAST_PASS >a/target/last; bash blue.txt
          long true
        outside
          needs SOME_PROGRAM
          long false
        """);
  }

  @Test
  void aShortFormRunsOnlyIfItsInputsDifferFromItsPass() throws Exception {
    assertThat(project.run()).isZero();
    assertThat(project.jobs()).containsExactly("blue (short)", "chaos (short)", "red (short)");

    project.write("red.txt", "changed");
    assertThat(project.run()).isZero();

    assertThat(project.jobs()).containsExactly("chaos (short)", "red (short)");
    assertThat(project.printed())
        .contains("skipped blue (short)")
        .endsWith("\n2 passed, 0 failed, 0 skipped\n");
  }

  @Test
  void aFailureErasesThePassAlthoughTheInputsAreTheSame() throws Exception {
    project.run();
    project.write("a/target/flake", "");
    assertThat(project.run("red")).isOne();

    project.call("run", "--plan");

    assertThat(project.printed()).contains("chosen  red (short): it has no pass", "skipped blue");
  }

  @Test
  void aTreeThatWasNotCleanBeforeTheBuildRecordsNothing() throws Exception {
    project.commit();
    assertThat(project.call("run")).isZero();

    assertThat(project.path(".ci/ledger")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"red.txt", "new.txt"})
  void aTreeThatChangesDuringTheRunRecordsNothing(String file) throws Exception {
    project.write("blue.txt", "echo edited >" + file);
    assertThat(project.run()).isZero();

    assertThat(project.printed()).contains("not recorded");
    assertThat(project.path(".ci/ledger")).doesNotExist();
  }

  @Test
  void aScriptGetsTheCommitOfItsLastPass() throws Exception {
    String first = project.commit();
    project.call("run", "--built", first);
    assertThat(project.path("a/target/last")).content().isBlank();

    project.run("blue");
    assertThat(project.path("a/target/last")).hasContent(first);
  }

  @Test
  void theStalestGoesFirstAndWhatDoesNotFitIsNamed() throws Exception {
    project.write(
        ".ci/ledger",
        """
        chaos short 00 00 2001-01-01T00:00:00Z 9000 -
        red   short 00 00 2003-01-01T00:00:00Z    1 -
        red   long  -  -  -                    9000 -
        blue  short 00 00 2004-01-01T00:00:00Z    1 -
        blue  long  00 00 2002-01-01T00:00:00Z    1 -
        gone  long  00 00 2000-01-01T00:00:00Z    1 -
        """);

    assertThat(project.run("--for", "1h")).isZero();
    assertThat(project.jobs())
        .containsExactly("red (long)", "blue (long)", "red (short)", "blue (short)");
    assertThat(project.printed())
        .contains(
            "skipped chaos (short): it takes about 9000 s",
            "skipped outside (long): set SOME_PROGRAM");
    assertThat(project.path(".ci/ledger")).content().doesNotContain("gone", "2002-");

    project.run("--for", "1h");
    assertThat(project.jobs()).startsWith("chaos (short)");
  }

  @ParameterizedTest
  @CsvSource({
    "run green, 'is no campaign; choose from chaos, red, blue'",
    "run --for 20, give a time such as",
    "run --for, --for needs a value",
    "run --all red, --all runs everything",
    "run --for 1m outside, set SOME_PROGRAM",
    "run --quick, is unknown",
    "check NoTest, no test is named",
    "check --long, --long needs the name"
  })
  void wrongArgumentsAreRefused(String words, String advice) throws Exception {
    assertThat(project.call(words.split(" ", -1))).isEqualTo(2);
    assertThat(project.printed()).contains(advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {".ci/ledger", ".ci/durations", ".ci/campaigns"})
  void aDamagedFileIsRefusedWithItsLine(String file) throws Exception {
    project.write(file, "<<<<<<< HEAD\n");

    assertThat(project.run()).isEqualTo(2);
    assertThat(project.printed()).contains(file + " has the line '<<<<<<< HEAD'");
  }
}
