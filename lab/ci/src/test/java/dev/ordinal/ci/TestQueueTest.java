package dev.ordinal.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testsupport.Tally;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue runs real JVMs on a project of small test classes. */
class TestQueueTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String EVERYTHING = ".=any() | none()";
  private static final String PASSES = "@Test void passes() {}";

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  @TempDir Path project;

  @BeforeEach
  void recordNoDurations() throws IOException {
    write(TestQueue.RECORDED_DURATIONS, "");
  }

  @Test
  void theLongestOfAllModulesGoesFirstAfterTheUnknownAndBeforeThoseAlone() throws Exception {
    add("a", "QuickIT", PASSES);
    add("a", "MixedIT", PASSES + " @Tag(\"alone\") @Test void needsTheMachine() {}");
    add("group/b", "SlowIT", PASSES);
    add("group/b", "UnknownIT", PASSES);
    write(
        TestQueue.RECORDED_DURATIONS,
        "1 QuickIT\n20 MixedIT\n900 MixedIT (alone)\n300 SlowIT\n7 DeletedIT\n5 SlowIT (long)\n");

    assertThat(run("1", "short", EVERYTHING)).isZero();

    assertThat(jobs())
        .containsExactly("UnknownIT", "SlowIT", "MixedIT", "QuickIT", "MixedIT (alone)");
    assertThat(lines()).endsWith("5 passed, 0 failed, 0 skipped");
    assertThat(project.resolve(TestQueue.RENEWED_DURATIONS))
        .content()
        .contains(" UnknownIT\n", "5 SlowIT (long)\n")
        .doesNotContain("DeletedIT");
  }

  @Test
  void failuresAndCrashesFailTheRunButStopNoOtherClass() throws Exception {
    add("a", "AssertsIT", "@Test void fails() { assert false : \"wrong sum\"; }");
    add("a", "BadSetupIT", "@BeforeAll static void fails() { throw new Error(); } " + PASSES);
    add("a", "ExitsIT", "@Test void exits() { System.exit(0); }");
    add("a", "GoodIT", PASSES + " @Test void skips() { Assumptions.abort(\"no etcd\"); }");

    assertThat(run("2", "short", EVERYTHING)).isEqualTo(1);

    assertThat(printed.toString(UTF_8))
        .contains("wrong sum", "its JVM ended with exit code 0", "no etcd")
        .contains("mvn verify -Pintegration -pl a -am -Dit.test=sample.ExitsIT");
    assertThat(lines()).endsWith("1 passed, 3 failed, 1 skipped");
  }

  @Test
  void aJvmThatCrashesAfterItsLastClassFailsTheRun() throws Exception {
    add(
        "a",
        "LateIT",
        """
        @Test void passes() { Runtime jvm = Runtime.getRuntime();
            jvm.addShutdownHook(new Thread(() -> jvm.halt(134))); }
        """);

    assertThat(run("1", "short", EVERYTHING)).isEqualTo(1);
    assertThat(lines()).contains("FAILED: a JVM of a crashed after its last class");
  }

  @Test
  void aClassThatHangsFails() throws Exception {
    add("a", "HangsIT", "@Test void hangs() throws Exception { Thread.currentThread().join(); }");

    Tally tally =
        new TestQueue(project, 1, _ -> Duration.ZERO, out)
            .run(List.of(Selection.parse(project, EVERYTHING)), Set.of(Form.SHORT));

    assertThat(tally).isEqualTo(new Tally(0, 1, 0));
    assertThat(printed.toString(UTF_8)).contains("its JVM was killed");
  }

  @Test
  void aClassThatCannotBeLoadedFailsTheRun() throws Exception {
    add("a", "BrokenIT", PASSES);
    write("a/target/test-classes/sample/BrokenIT.class", "no class file");

    assertThat(run("1", "short", EVERYTHING)).isNotZero();
    assertThat(printed.toString(UTF_8)).contains("sample.BrokenIT");
  }

  @Test
  void aClassHasTheFolderTheFlagsAndTheVariablesOfItsModule() throws Exception {
    for (String module : List.of("a", "b")) {
      add(
          module,
          "ShowsIT",
          """
          @Test void shows() { System.out.print(String.join(" ", System.getProperty("user.dir"),
              System.getProperty("name"), System.getenv("NAME"))); }
          """);
    }

    assertThat(run("1", "short", EVERYTHING)).isZero();

    for (String module : List.of("a", "b")) {
      Path folder = project.resolve(module).toRealPath();
      assertThat(folder.resolve("target/failsafe-reports/sample.ShowsIT-output.txt"))
          .hasContent(folder + " " + module + " " + module);
    }
  }

  @Test
  void pathsTagsAndFormsChooseTheTests() throws Exception {
    add("a", "ShortIT", "@Tag(\"chaos\") " + PASSES);
    add("a", "LongIT", "@Tag(\"chaos\") @Tag(\"long\") " + PASSES);
    add("a", "SpeedIT", "@Tag(\"chaos\") @Tag(\"speed\") " + PASSES);
    add("a", "PlainIT", PASSES);
    add("b", "OtherIT", PASSES);

    assertThat(run("2", "all", ".=chaos")).isZero();
    assertThat(jobs()).containsExactlyInAnyOrder("ShortIT", "LongIT (long)");

    assertThat(run("2", "short", ".=chaos", "b=!(chaos|demo)")).isZero();
    assertThat(jobs()).containsExactlyInAnyOrder("ShortIT", "OtherIT");
  }

  @Test
  void aProjectThatIsNotBuiltFailsTheRun() throws Exception {
    assertThat(run("1", "short", EVERYTHING)).isNotZero();
    assertThat(printed.toString(UTF_8)).contains("build with -Dqueue");
  }

  private void add(String module, String name, String body) throws IOException {
    write(
        module + "/pom.xml",
        """
        <project xmlns="http://maven.apache.org/POM/4.0.0"><build><plugins><plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <environmentVariables><NAME>%s</NAME></environmentVariables>
          </configuration>
        </plugin></plugins></build></project>
        """
            .formatted(module));
    write(
        module + "/" + TestModule.ARGUMENTS,
        "-ea -XX:TieredStopAtLevel=1 -Dname=%s -cp \"target/test-classes:%s\""
            .formatted(module, CLASS_PATH));
    Path source =
        write(
            module + "/src/test/java/sample/" + name + ".java",
            "package sample; import org.junit.jupiter.api.*; class " + name + " { " + body + " }");
    String classes = project.resolve(module).resolve("target/test-classes").toString();
    String[] options = {"-proc:none", "-cp", CLASS_PATH, "-d", classes, source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
  }

  private Path write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private int run(String... args) throws InterruptedException {
    printed.reset();
    return QueueMain.run(project, List.of(args), out);
  }

  private List<String> lines() {
    return printed.toString(UTF_8).lines().toList();
  }

  private List<String> jobs() {
    return lines().stream()
        .filter(line -> line.startsWith("["))
        .map(line -> line.replaceFirst(".* s  ", ""))
        .toList();
  }
}
