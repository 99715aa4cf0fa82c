package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.engine.repair.Discrepancy;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.diagnosis.Phrases;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal cluster audit}. */
@Command(
    name = "audit",
    description = "Checks a cluster's counters against its tasks. Exits with 1 if a row is wrong.")
final class AuditVerb extends StoreVerb {
  @Option(
      names = "--repair",
      description = "Correct the rows. This is safe while the cluster runs, and stops no task.")
  private boolean repair;

  @Override
  void requireMore(Rights rights, String cluster) {
    if (repair) {
      rights.requireAll(true);
    }
  }

  @Override
  int run(ClusterStore store, String cluster) {
    if (repair) {
      new CounterRepair(store, cluster)
          .repair()
          .forEach(each -> out().println("corrected: " + Printable.line(each.text())));
    }
    Catalog seen = store.current();
    List<Discrepancy> found = new CounterAudit(seen, cluster).all();
    found.forEach(each -> out().println(Printable.line(each.text())));
    out().printf("%s at order ID %d%n", Phrases.count(found.size(), "problem"), seen.order());
    if (found.stream().anyMatch(each -> each.correction() != null)) {
      err().println("Run 'ordinal cluster audit --repair' to correct the counters.");
    }
    return found.isEmpty() ? 0 : 1;
  }
}
