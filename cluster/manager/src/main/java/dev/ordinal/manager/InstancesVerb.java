package dev.ordinal.manager;

import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.diagnosis.QuarantineWords;
import dev.ordinal.manager.inspect.GpuSummary;
import dev.ordinal.manager.inspect.InstanceSummary;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.terminal.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal cluster instances}. */
@Command(
    name = "instances",
    description = "Lists container instances, those that have lost their agent first.")
final class InstancesVerb extends TableVerb<InstanceSummary> {
  @Option(
      names = "--filter",
      paramLabel = "EXPRESSION",
      description = "Only instances that match, in the cluster query language.")
  private @Nullable String filter;

  @Option(names = "--all", description = "Also deregistered instances.")
  private boolean all;

  @Option(names = "--full-ids", description = "Print whole IDs also on a terminal.")
  private boolean fullIds;

  InstancesVerb() {
    super(InstanceSummary.OPERATION, InstanceSummary.class, "instances");
  }

  @Override
  Object query(String cluster, int limit) {
    return new InstanceSummary.Query(cluster, all, filter, limit);
  }

  @Override
  Table table() {
    return new Table(
        "instance",
        "status",
        "agent",
        "tasks",
        "free CPU",
        "free MiB",
        "type",
        "zone",
        "host",
        "free GPUs",
        "GPU model");
  }

  @Override
  void addTo(Table table, List<InstanceSummary> rows, Moment now, ListingSource source) {
    for (InstanceSummary row : rows) {
      Optional<GpuSummary> gpus = Optional.ofNullable(row.gpus());
      table.row(
          fullIds ? row.id() : IdCell.of(row.id()),
          row.status(),
          agent(row),
          row.tasks(),
          row.cpu().free() + "/" + row.cpu().total(),
          row.memory().free() + "/" + row.memory().total(),
          Objects.requireNonNullElse(row.type(), "-"),
          Objects.requireNonNullElse(row.zone(), "-"),
          Objects.requireNonNullElse(row.host(), "-"),
          gpus.map(InstancesVerb::freeGpus).orElse("-"),
          gpus.map(InstancesVerb::model).orElse("-"));
    }
  }

  private static String freeGpus(GpuSummary gpus) {
    return BigDecimal.valueOf(gpus.freeMilli(), 3).stripTrailingZeros().toPlainString()
        + "/"
        + gpus.count();
  }

  private static String model(GpuSummary gpus) {
    return Objects.requireNonNullElse(gpus.model(), "unknown")
        + (gpus.memory() == null ? "" : " (%d MiB)".formatted(gpus.memory()));
  }

  private static String agent(InstanceSummary row) {
    if (row.agentConnected()) {
      return quarantines(row).stream().anyMatch(each -> each.gpu() == null)
          ? "quarantined"
          : "connected";
    }
    return row.impairment() == null ? "lost" : "impaired";
  }

  private static List<Quarantine> quarantines(InstanceSummary row) {
    return Objects.requireNonNullElse(row.quarantines(), List.of());
  }

  @Override
  List<String> warnings(InstanceSummary row, Moment now) {
    String id = Phrases.shortId(row.id());
    List<String> lines = new ArrayList<>();
    if (row.impairment() != null) {
      lines.add("%s is impaired: %s".formatted(id, row.impairment()));
    }
    quarantines(row).forEach(each -> lines.add(QuarantineWords.of(row.id(), each, now)));
    for (String task : Objects.requireNonNullElse(row.unknownTasks(), List.<String>of())) {
      lines.add(
          "%s has the unknown task %s; see 'ordinal cluster stop-unknown'"
              .formatted(id, Realm.name(Realm.Kind.TASK, task)));
    }
    return lines;
  }
}
