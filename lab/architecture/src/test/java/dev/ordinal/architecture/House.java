package dev.ordinal.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import com.tngtech.archunit.library.dependencies.syntax.GivenSlices;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The groups of packages to which the rules of ARCHITECTURE.md apply. */
final class House {
  /** Same input, same output: the packages that decide. They do nothing else. */
  static final String[] PURE = {
    "dev.ordinal.agent.gpu..",
    "dev.ordinal.agent.life..",
    "dev.ordinal.agent.network.plan..",
    "dev.ordinal.backup.catalog..",
    "dev.ordinal.batch.model..",
    "dev.ordinal.batch.plan..",
    "dev.ordinal.blox.model..",
    "dev.ordinal.blox.plan..",
    "dev.ordinal.chaos.history..",
    "dev.ordinal.consensus.disk..",
    "dev.ordinal.consensus.entry..",
    "dev.ordinal.consensus.core..",
    "dev.ordinal.consensus.quorum..",
    "dev.ordinal.console.cluster.view..",
    "dev.ordinal.console.view..",
    "dev.ordinal.demo.model..",
    "dev.ordinal.ecscli.compose..",
    "dev.ordinal.engine.preemption.plan..",
    "dev.ordinal.engine.queue.plan..",
    "dev.ordinal.experiment.cell..",
    "dev.ordinal.experiment.plan..",
    "dev.ordinal.journal.backup..",
    "dev.ordinal.journal.merging..",
    "dev.ordinal.manager.secrets.syntax..",
    "dev.ordinal.journal.outcome..",
    "dev.ordinal.journal.pool..",
    "dev.ordinal.journal.record..",
    "dev.ordinal.journal.retention..",
    "dev.ordinal.journal.saving..",
    "dev.ordinal.journal.settings..",
    "dev.ordinal.journal.state..",
    "dev.ordinal.journal.transaction..",
    "dev.ordinal.journal.validation..",
    "dev.ordinal.kubernetes.plan..",
    "dev.ordinal.manager.access..",
    "dev.ordinal.manager.attempt..",
    "dev.ordinal.manager.audit..",
    "dev.ordinal.manager.diagnosis..",
    "dev.ordinal.manager.model..",
    "dev.ordinal.manager.network..",
    "dev.ordinal.manager.placement..",
    "dev.ordinal.manager.protocol..",
    "dev.ordinal.manager.reservation..",
    "dev.ordinal.manager.scaling..",
    "dev.ordinal.manager.usage..",
    "dev.ordinal.manager.share..",
    "dev.ordinal.manager.waiting..",
    "dev.ordinal.placer..",
    "dev.ordinal.replay.measure..",
    "dev.ordinal.replay.trace..",
    "dev.ordinal.scheduler.chain..",
    "dev.ordinal.scheduler.query..",
    "dev.ordinal.server.access..",
    "dev.ordinal.server.etcd.kv..",
    "dev.ordinal.server.etcd.watch.plan..",
    "dev.ordinal.server.health..",
    "dev.ordinal.server.membership..",
    "dev.ordinal.server.quota..",
    "dev.ordinal.services.plan..",
  };

  static final String[] CONSENSUS_CORE = {
    "dev.ordinal.consensus.entry..",
    "dev.ordinal.consensus.quorum..",
    "dev.ordinal.consensus.core..",
  };

  private static final JavaClasses PRODUCTION =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("/dev/ordinal/proto/"))
          .importPackages("dev.ordinal");

  private House() {}

  /** Every class of the normal jars, except for generated code. */
  static JavaClasses production() {
    return PRODUCTION;
  }

  /** Cuts the packages that match into slices. The pattern's first group names the slice. */
  static GivenSlices slices(String packages) {
    Pattern pattern = Pattern.compile(packages);
    return SlicesRuleDefinition.slices()
        .assignedFrom(
            new SliceAssignment() {
              @Override
              public SliceIdentifier getIdentifierOf(JavaClass type) {
                Matcher name = pattern.matcher(type.getPackageName());
                return name.matches()
                    ? SliceIdentifier.of(name.group(1))
                    : SliceIdentifier.ignore();
              }

              @Override
              public String getDescription() {
                return packages;
              }
            });
  }
}
