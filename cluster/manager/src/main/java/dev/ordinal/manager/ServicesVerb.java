package dev.ordinal.manager;

import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.inspect.ServiceSummary;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal cluster services}. */
@Command(name = "services", description = "Lists services, those with problems first.")
final class ServicesVerb extends TableVerb<ServiceSummary> {
  @Option(names = "--problems", description = "Only services that have a problem.")
  private boolean problems;

  @Option(names = "--all", description = "Also deleted services.")
  private boolean all;

  ServicesVerb() {
    super(ServiceSummary.OPERATION, ServiceSummary.class, "services");
  }

  @Override
  Object query(String cluster, int limit) {
    return new ServiceSummary.Query(cluster, all, problems, limit);
  }

  @Override
  Table table() {
    return new Table("service", "state", "running", "pending", "desired", "definition", "deployed");
  }

  @Override
  void addTo(Table table, List<ServiceSummary> rows, Moment now, ListingSource source) {
    for (ServiceSummary row : rows) {
      table.row(
          row.name(),
          row.state().label(),
          row.running(),
          row.pending(),
          row.desired(),
          row.definition(),
          Phrases.between(row.deployedAt(), now) + " ago");
    }
  }
}
