package dev.ordinal.manager.catalog;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the rows that are no longer needed. */
record Leftovers(Catalog seen) {
  List<EndedTask> tasksStoppedBefore(Moment moment) {
    return seen.clusters().stream()
        .flatMap(cluster -> EndedTask.in(seen, cluster.clusterName()))
        .filter(task -> task.endMillis() < moment.millis())
        .toList();
  }

  List<Key> instancesDeregisteredBefore(Moment moment) {
    return seen.clusters().stream()
        .flatMap(cluster -> instances(cluster.clusterName(), moment))
        .toList();
  }

  private Stream<Key> instances(String cluster, Moment moment) {
    return rows(Keys.INSTANCES, cluster)
        .map(Row::key)
        .filter(key -> seen.instance(cluster, Keys.last(key)).orElseThrow().isGoneSince(moment));
  }

  /** Last starts, protections, tags and wait reasons whose subject is no longer stored. */
  List<Key> orphans() {
    Stream<Key> keys =
        Stream.of(
                rows(Keys.ALONE).filter(row -> lacksTask(row, row.value().text())),
                rows(Keys.PROTECTED).filter(row -> lacksTask(row, Keys.last(row.key()))),
                rows(Keys.GPUS).filter(row -> Gpus.freeMilli(row) == Gpu.WHOLE), // idle counters
                rows(Keys.ARCHIVE_SIZE).filter(Leftovers::countsNoRecords),
                rows(Keys.TAGS).filter(this::lacksResource))
            .flatMap(Function.identity())
            .map(Row::key);
    return Stream.concat(keys, WaitRecords.orphans(seen)).toList();
  }

  private static boolean countsNoRecords(Row row) {
    return !row.key().equals(ArchiveKeys.BYTES)
        && row.content() instanceof Counter records
        && records.value() == 0;
  }

  private boolean lacksTask(Row row, String task) {
    return !seen.hasTask(Keys.parts(row.key()).get(2), task);
  }

  private boolean lacksResource(Row tags) {
    return Keys.tagged(tags.key()).filter(this::isGone).isPresent();
  }

  /** A task or service whose row is unreadable keeps its tags, as the row may be corrected. */
  private boolean isGone(ResourceName resource) {
    return switch (resource.kind()) {
      case TASK -> !seen.hasTask(resource.cluster(), resource.name());
      case SERVICE ->
          seen.view().get(Keys.SERVICES.key(resource.cluster(), resource.name())).isEmpty();
      default -> seen.arn(resource).isEmpty();
    };
  }

  private Stream<Row> rows(Keys kind, String... names) {
    return seen.view().scan(kind.under(names));
  }
}
