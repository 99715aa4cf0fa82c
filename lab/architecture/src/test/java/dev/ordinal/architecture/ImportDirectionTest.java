package dev.ordinal.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Arrows point one way; most of them are Maven dependencies, these are the ones Maven cannot see.
 */
class ImportDirectionTest {
  @Test
  void packagesOfOneModuleFormNoCycle() {
    List<String> modules =
        List.of(
            "consensus",
            "journal",
            "placer",
            "server",
            "server.rpc",
            "server.etcd",
            "client",
            "scheduler",
            "manager",
            "agent",
            "services",
            "blox",
            "batch",
            "ecscli",
            "node",
            "replay",
            "backup",
            "console",
            "console.cluster",
            "testkit",
            "chaos",
            "demo",
            "experiment");
    for (String module : modules) {
      slices()
          .matching("dev.ordinal." + module + ".(*)..")
          .should()
          .beFreeOfCycles()
          .allowEmptyShould(true)
          .check(House.production());
    }
  }

  /**
   * Maven does not see a cycle within a module that has several top packages. The packages below
   * {@code manager} belong to different modules, so each counts by itself.
   */
  @Test
  void packagesAtTheTopFormNoCycle() {
    House.slices("dev\\.ordinal\\.(manager\\.\\w+|\\w+).*")
        .should()
        .beFreeOfCycles()
        .check(House.production());
  }

  @Test
  void consensusAndTheJournalDoNotKnowEachOther() {
    noClasses()
        .that()
        .resideInAPackage("dev.ordinal.consensus..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.ordinal.journal..")
        .check(House.production());
    noClasses()
        .that()
        .resideInAPackage("dev.ordinal.journal..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.ordinal.consensus..")
        .check(House.production());
  }

  @Test
  void onlyTheServerAndTheSimulatorSeeTheInside() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.ordinal.client..",
            "dev.ordinal.terminal..",
            "dev.ordinal.scheduler..",
            "dev.ordinal.manager..",
            "dev.ordinal.agent..",
            "dev.ordinal.services..",
            "dev.ordinal.blox..",
            "dev.ordinal.kit..",
            "dev.ordinal.engine..",
            "dev.ordinal.workload..",
            "dev.ordinal.batch..",
            "dev.ordinal.cloud..",
            "dev.ordinal.ecscli..",
            "dev.ordinal.replay..",
            "dev.ordinal.cli..",
            "dev.ordinal.demo..",
            "dev.ordinal.extension..",
            "dev.ordinal.console..",
            "dev.ordinal.bench..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.ordinal.consensus..", "dev.ordinal.journal..", "dev.ordinal.server..")
        .check(House.production());
  }

  @Test
  void generatedCodeStaysAtTheDoors() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.ordinal.proto..",
            "dev.ordinal.client..",
            "dev.ordinal.server..",
            "dev.ordinal.backup..",
            "dev.ordinal.batch.policy..",
            "dev.ordinal.batch.protocol..",
            "dev.ordinal.replay.play..",
            "dev.ordinal.bench.etcd..",
            "dev.ordinal.chaos.load..",
            "dev.ordinal.testkit.store..",
            "dev.ordinal.journal.codec..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.ordinal.proto..")
        .check(House.production());
  }

  @Test
  void theStoreApiKnowsNoGrpc() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.ordinal.server.api..",
            "dev.ordinal.server.auth..",
            "dev.ordinal.server.commit..",
            "dev.ordinal.server.error..",
            "dev.ordinal.server.read..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.grpc..", "dev.ordinal.server.rpc..")
        .check(House.production());
  }

  @Test
  void etcdsApiReachesTheStoreOnlyThroughTheStoreApi() {
    noClasses()
        .that()
        .resideInAPackage("dev.ordinal.server.etcd..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "dev.ordinal.server.replica..",
                    "dev.ordinal.server.peer..",
                    "dev.ordinal.server.leader..",
                    "dev.ordinal.server.wiring..")
                .or(simpleName("Journal")))
        .check(House.production());
  }

  @Test
  void onlyTheCommitPipelineProposes() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName("dev.ordinal.server.commit.CommitPipeline")
        .should()
        .callMethod(
            "dev.ordinal.server.replica.StoreReplica",
            "propose",
            "dev.ordinal.server.replica.SlotProposal",
            "dev.ordinal.server.backlog.Waiter",
            "dev.ordinal.server.replica.ProposalCallback")
        .check(House.production());
  }

  @Test
  void rocksDbIsKnownOnlyWhereItIsWrapped() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.ordinal.rocksdb..", "dev.ordinal.consensus.log..", "dev.ordinal.journal.store..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.rocksdb..", "dev.ordinal.rocksdb..")
        .check(House.production());
  }

  @Test
  void micrometerIsKnownOnlyWhereMetricsAreMade() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.ordinal.server.metrics..",
            "dev.ordinal.backup.metrics..",
            "dev.ordinal.kubernetes.metrics..",
            "dev.ordinal.manager.metrics..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.micrometer..", "io.prometheus..")
        .check(House.production());
  }
}
