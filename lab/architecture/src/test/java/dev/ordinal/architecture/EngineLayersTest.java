package dev.ordinal.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Schedulers use the engine, and the engine uses the catalog. Nothing points back. */
class EngineLayersTest {
  private static final Path SOURCES = Path.of("../../cluster/engine/src/main/java/dev/ordinal");

  private static final String CATALOG = "dev.ordinal.manager.catalog..";
  private static final String ENGINE = "dev.ordinal.engine..";
  private static final String WORKLOADS = "dev.ordinal.workload..";

  private static final String OF_SCHEDULERS =
      "\"(job:|daemon:|scheduler:|jobs\"|environments\")|OF_JOB|OF_DAEMON|OF_SERVICE|\\wWorkloads";

  private static final String[] SCHEDULERS = {
    "dev.ordinal.batch..", "dev.ordinal.blox..", "dev.ordinal.kit..", "dev.ordinal.services..",
  };

  @Test
  void theCatalogDependsOnNeitherTheEngineNorAScheduler() {
    noClasses()
        .that()
        .resideInAPackage(CATALOG)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(SCHEDULERS).or(resideInAnyPackage(ENGINE, WORKLOADS)))
        .check(House.production());
  }

  @Test
  void theEngineDependsOnNoSchedulerAndReadsNoService() {
    noClasses()
        .that()
        .resideInAPackage(ENGINE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(SCHEDULERS)
        .check(House.production());
    // The audit counts the rows of services, because the cluster has a counter for them.
    noClasses()
        .that()
        .resideInAPackage(ENGINE)
        .and()
        .resideOutsideOfPackage("dev.ordinal.engine.repair")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("dev\\.ordinal\\.manager\\.\\w+\\.(Managed)?Service.*")
        .check(House.production());
  }

  /** The compiler copies constants, so only the sources show their use. */
  @Test
  void theGroupsAndRowsOfSchedulersAreNotNamed() throws IOException {
    assertNoSourceMatches("engine", OF_SCHEDULERS + "|\"service:|Service\\.GROUP");
    // A service is a record of ECS, which the catalog stores.
    assertNoSourceMatches("manager/catalog", OF_SCHEDULERS);
  }

  private static void assertNoSourceMatches(String folder, String pattern) throws IOException {
    List<Path> sources;
    try (Stream<Path> files = Files.walk(SOURCES.resolve(folder))) {
      sources = files.filter(Files::isRegularFile).toList();
    }
    assertThat(sources)
        .isNotEmpty()
        .allSatisfy(source -> assertThat(source).content().doesNotContainPattern(pattern));
  }

  @Test
  void thePackagesOfTheEngineAndTheCatalogFormNoCycle() {
    House.slices("dev\\.ordinal\\.(engine.*|manager.*|workload|kit)")
        .should()
        .beFreeOfCycles()
        .check(House.production());
  }

  /** A scheduler gives the engine data or a {@code Choice}, and never gets the planner back. */
  @Test
  void aWorkItemCannotPlaceItsTasksAgain() {
    noClasses()
        .that()
        .haveNameMatching("dev\\.ordinal\\.engine\\.work\\.(Where|NewTask|WorkItem).*")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("dev\\.ordinal\\.scheduler\\.chain\\.(Planner|Fleet)")
        .check(House.production());
  }
}
