package dev.ordinal.manager;

import com.google.common.collect.Lists;
import dev.ordinal.common.Printable;
import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.engine.repair.Discrepancy;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.program.JsonOption;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

  @Mixin private JsonOption json = new JsonOption();

  private record Result(long order, List<String> corrected, List<String> problems) {}

  @Override
  void requireMore(Rights rights, String cluster) {
    if (repair) {
      rights.requireAll(true);
    }
  }

  @Override
  int run(ClusterStore store, String cluster) {
    List<Discrepancy> corrected = repair ? new CounterRepair(store, cluster).repair() : List.of();
    if (!json.isOn()) {
      corrected.forEach(each -> out().println("corrected: " + Printable.line(each.text())));
    }
    Catalog seen = store.current();
    List<Discrepancy> found = new CounterAudit(seen, cluster).all();
    Result result =
        new Result(
            seen.order(),
            Lists.transform(corrected, Discrepancy::text),
            Lists.transform(found, Discrepancy::text));
    json.printOr(result, () -> print(result));
    if (found.stream().anyMatch(each -> each.correction() != null)) {
      err().println("Run 'ordinal cluster audit --repair' to correct the counters.");
    }
    return found.isEmpty() ? 0 : 1;
  }

  private void print(Result result) {

    result.problems().forEach(each -> out().println(Printable.line(each)));
    out()
        .printf(
            "%s at order ID %d%n",
            Phrases.count(result.problems().size(), "problem"), result.order());
  }
}
