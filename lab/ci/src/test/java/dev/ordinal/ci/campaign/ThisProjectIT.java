package dev.ordinal.ci.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.ci.edit.TestChoice;
import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.project.Tags;
import dev.ordinal.ci.project.TestClass;
import dev.ordinal.ci.queue.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The tests and campaigns of Ordinal keep the rules of lab/ci/README.md. */
class ThisProjectIT {
  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern IMPORT = Pattern.compile("\nimport (dev[\\w.]+);");
  private static final Pattern PATH =
      Pattern.compile("\"(?:\\.\\./)*((?:docs|examples|lab|packaging|client)/[\\w./-]+)\"");

  private static Project project;
  private static Campaigns campaigns;

  @BeforeAll
  static void read() throws IOException {
    assumeTrue(Files.exists(ROOT.resolve(".git")), "skipped: needs a checkout of Git");
    project = Project.read(ROOT);
    campaigns = new Campaigns(project);
  }

  @Test
  void surefireOrTheRunnerFindsEveryTest() {
    assertThat(project.tests())
        .isNotEmpty()
        .extracting(TestClass::file)
        .allMatch(file -> file.matches(".*(Test|IT)\\.java"));
  }

  /** The runner reads sources, so it knows only the annotations of JUnit itself. */
  @Test
  void noTestHidesBehindAnotherAnnotation() {
    List<String> withShortTests =
        project.tests().stream()
            .filter(test -> test.groups().stream().anyMatch(tags -> !tags.isLong()))
            .map(TestClass::file)
            .toList();

    assertThat(project.files())
        .filteredOn(file -> file.endsWith("IT.java"))
        .as("classes whose tests the runner would miss; give each a plain @Test")
        .isSubsetOf(project.tests().stream().map(TestClass::file).toList())
        .filteredOn(file -> project.checkout().read(file).contains("\n  @Seeds"))
        .isSubsetOf(withShortTests);
  }

  @Test
  void onlyIntegrationTestsHaveTags() {
    assertThat(having(tags -> !tags.names().isEmpty())).allMatch(name -> name.endsWith("IT"));
  }

  @Test
  void everyLongTestBelongsToACampaign() {
    assertThat(having(tags -> tags.isLong() && !tags.onlyMeasures() && tags.campaigns().isEmpty()))
        .isEmpty();
  }

  @Test
  void noShortTestTakesTheWholeMachine() {
    assertThat(having(tags -> tags.isAlone() && !tags.isLong() && !tags.onlyMeasures())).isEmpty();
  }

  @Test
  void everyCampaignHasAShortFormIfCiCanRunIt() {
    CampaignFile file = new CampaignFile(project.checkout().read(CampaignFile.FILE));

    assertThat(campaigns.forms())
        .filteredOn(form -> !form.isLong())
        .extracting(Form::campaign)
        .containsAll(file.campaigns().stream().filter(name -> file.needs(name).isEmpty()).toList());
  }

  @Test
  void everyPathOfACampaignExists() {
    assertThat(campaigns.inputs().deadPaths()).isEmpty();
  }

  @Test
  void theFilesThatATestNamesAreInputsOfItsCampaign() {
    Set<String> missing = new TreeSet<>();
    for (Form form :
        campaigns.forms().stream().filter(each -> !campaigns.alwaysRuns(each)).toList()) {
      Set<String> inputs = campaigns.inputsOf(form);
      campaigns.testsOf(form).stream()
          .flatMap(test -> PATH.matcher(project.checkout().read(test.file())).results())
          .map(match -> match.group(1))
          .flatMap(path -> campaigns.inputs().matching(path).stream())
          .filter(file -> !inputs.contains(file))
          .forEach(file -> missing.add(form.campaign() + " uses " + file));
    }
    assertThat(missing).as("what .ci/campaigns lacks").isEmpty();
  }

  @Test
  void theEngineIsAnInputOfTheCampaignsThatRunIt() {
    String engine = "cluster/engine/src/main/java/dev/ordinal/engine/Round.java";

    assertThat(campaigns.forms())
        .filteredOn(form -> !form.isLong() && campaigns.inputsOf(form).contains(engine))
        .extracting(Form::campaign)
        .contains("application", "browser", "cluster", "demo", "machines", "programs", "terraform")
        .doesNotContain("journal", "simulation", "store");
  }

  @Test
  void thePlacerIsAnInputOfTheCampaignsThatRunIt() {
    String placer = "placer/src/main/java/dev/ordinal/placer/Placer.java";

    assertThat(campaigns.forms())
        .filteredOn(form -> !form.isLong() && campaigns.inputsOf(form).contains(placer))
        .extracting(Form::campaign)
        .contains("benchmarks", "chaos", "go", "image", "manual", "store", "system", "upgrade")
        .doesNotContain("simulation");
  }

  @Test
  void noTestImportsWhatItsCampaignIsSaidToDoWithout() {
    Map<String, String> sources = new HashMap<>();
    project.files().stream()
        .filter(file -> file.contains("/src/main/java/"))
        .forEach(
            file -> sources.put(file.replaceAll(".*/java/|\\.java$", "").replace('/', '.'), file));
    for (Form form : campaigns.forms()) {
      Set<String> inputs = campaigns.inputsOf(form);
      for (TestClass test : campaigns.testsOf(form)) {
        assertThat(
                IMPORT
                    .matcher(project.checkout().read(test.file()))
                    .results()
                    .map(match -> sources.getOrDefault(match.group(1), test.file())))
            .as("the imports of %s, as inputs of %s", test.simpleName(), form)
            .allMatch(inputs::contains);
      }
    }
  }

  @Test
  void aTestOfThePackagesIsKnownToNeedThem() throws IOException {
    TestChoice choice = new TestChoice(project, new Durations(ROOT));

    assertThat(choice.named("PackagesIT", false)).allMatch(choice::needsPackages);
  }

  private static Stream<String> having(Predicate<Tags> tags) {
    return project.tests().stream()
        .filter(test -> test.groups().stream().anyMatch(tags))
        .map(TestClass::name);
  }
}
