package dev.ordinal.batch;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects some jobs of a cluster: a picocli mixin. */
final class JobFilter {
  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Only the jobs whose names begin with this.")
  private @Nullable String prefix;

  @Option(names = "--share", paramLabel = "NAME", description = "Only the jobs of this share.")
  private @Nullable String share;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      split = ",",
      description = "Only the jobs in these states: ${COMPLETION-CANDIDATES}.")
  private List<JobState.Status> states = new ArrayList<>();

  boolean isGiven() {
    return prefix != null || share != null || !states.isEmpty();
  }

  /** By name. */
  Stream<JobState> select(Catalog seen, String cluster) {
    var _ = seen.cluster(cluster).orElseThrow(EcsException::clusterNotFound);
    return JobRows.all(seen, prefix == null ? "" : JobRequest.checkedName(prefix))
        .filter(each -> each.job().wish().cluster().equals(cluster))
        .filter(each -> share == null || share.equals(each.job().wish().share()))
        .filter(each -> states.isEmpty() || states.contains(each.status()));
  }
}
