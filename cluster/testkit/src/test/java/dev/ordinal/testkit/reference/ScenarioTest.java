package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.fields.FieldTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioTest {
  private static final Path SOURCES = Path.of("src/test/java/dev/ordinal/testkit/reference");

  /** These verbs and operations neither add, change nor end work that users have submitted. */
  private static final Pattern CHANGES_NO_WORK =
      Pattern.compile(
          String.join(
              "|",
              // They only read.
              "(Describe|List|Get|Discover).*",
              "batch (explain|schedules)",
              "cluster (audit|changes|dry-run|explain|schedulers|settings|shares|usage)",
              // They change the settings or labels of a resource.
              "cluster (file-system|network|sandbox|versions|volume)",
              "(Put|Delete)(AccountSetting.*|Attributes)",
              "(Create|Update|Delete|PutCluster)CapacityProviders?",
              "UpdateCluster(Settings)?|UpdateContainerAgent|"
                  + "UpdateTaskProtection|(Tag|Untag)Resource",
              // They concern revisions of a service, or containers without a task.
              "StopServiceDeployment|cluster stop-unknown"));

  @ParameterizedTest
  @ValueSource(longs = 1)
  void theProductAgreesWithTheReference(long seed) {
    assertThat(Scenario.of(seed).check().transcript()).anyMatch(line -> line.contains("STARTED"));
  }

  @Test
  void theGeneratorHasEveryOperationThatChangesWork() throws IOException {
    StringBuilder generator = new StringBuilder();
    for (Class<?> part :
        List.of(World.class, Product.class, Submitting.class, Changing.class, Operating.class)) {
      generator.append(Files.readString(SOURCES.resolve(part.getSimpleName() + ".java")));
    }
    Stream<String> operations =
        Stream.of(FieldTable.ECS, FieldTable.BATCH)
            .flatMap(table -> table.owners().values().stream())
            .filter(owner -> owner.kind() == FieldTable.Kind.OPERATION)
            .map(FieldTable.Owner::name);

    assertThat(Stream.concat(operations, Product.VERBS.keySet().stream()))
        .contains("RunTask", "SubmitJob", "batch retry")
        .filteredOn(name -> !Pattern.compile("\"" + name + "[\" ]").matcher(generator).find())
        .as("add a step to Operation, or list the name in CHANGES_NO_WORK")
        .allMatch(CHANGES_NO_WORK.asMatchPredicate());
  }

  @Test
  void theReferenceSharesNoCodeWithTheProduct() throws IOException {
    try (Stream<Path> files = Files.list(SOURCES.resolve("model"))) {
      assertThat(files)
          .isNotEmpty()
          .allSatisfy(file ->
              assertThat(file)
                  .content()
                  .doesNotContainPattern("dev\\.ordinal\\.(?!testkit\\.reference\\.model)"));
    }
  }

  @Test
  void recordedStepsAreReadBack() {
    assertThat(Scenario.parse(8, Scenario.of(8).stepsText())).isEqualTo(Scenario.of(8));
  }

  @Test
  void aFailingScenarioShrinksToTheStepsThatItNeeds() {
    Scenario whole = Scenario.of(1);
    List<Scenario.Step> needed = Stream.of(7, 90, 91, 160).map(whole.steps()::get).toList();

    assertThat(whole.shrunk(part -> part.steps().containsAll(needed)).steps()).isEqualTo(needed);
  }
}
