package dev.ordinal.batch;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects some jobs of a cluster: a picocli mixin. */
final class JobFilter {
  static final Set<JobState.Status> ENDED =
      Sets.immutableEnumSet(EnumSet.range(JobState.Status.SUCCEEDED, JobState.Status.LATE));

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

  /** A team that names no share means its own jobs. */
  void defaultToOwn(Ownership caller) {
    share = share == null ? caller.shareOfAll().orElse(null) : share;
  }

  boolean selectsEnded() {
    return states.isEmpty() || !Collections.disjoint(states, ENDED);
  }

  String prefix() {
    return prefix == null ? "" : JobRequest.checkedName(prefix);
  }

  /** Returns the jobs by name, archived ones too. */
  Stream<JobState> select(Catalog seen, String cluster) {
    return inStates(
        heads(mayBeArchived(seen, cluster) ? Archive.including(seen) : seen, cluster)
            .flatMap(job -> JobRows.withSlices(seen, job).stream()));
  }

  /** Returns those that have not ended. */
  Stream<JobState> open(Catalog seen, String cluster) {
    return inStates(
        heads(seen, cluster)
            .filter(job -> !job.isOver())
            .flatMap(job -> JobRows.withSlices(seen, job).stream()));
  }

  /** Counts the jobs in each state. Without a prefix, it reads no archived job. */
  Multiset<JobState.Status> count(Catalog seen, String cluster) {
    Multiset<JobState.Status> counts = EnumMultiset.create(JobState.Status.class);
    boolean usesCounters = prefix == null;
    if (usesCounters) {
      counts.addAll(JobArchive.count(seen, cluster, share));
    }
    heads(usesCounters || !mayBeArchived(seen, cluster) ? seen : Archive.including(seen), cluster)
        .flatMap(job ->
            job.isOver() ? Stream.of(JobState.of(job)) : JobRows.withSlices(seen, job).stream())
        .forEach(job -> counts.add(job.status()));
    if (!states.isEmpty()) {
      counts.retainAll(states);
    }
    return counts;
  }

  private boolean mayBeArchived(Catalog seen, String cluster) {
    return JobArchive.count(seen, cluster, share).elementSet().stream()
        .anyMatch(status -> states.isEmpty() || states.contains(status));
  }

  private Stream<JobState> inStates(Stream<JobState> jobs) {
    return jobs.filter(each -> states.isEmpty() || states.contains(each.status()));
  }

  private Stream<Job> heads(Catalog seen, String cluster) {
    var _ = seen.cluster(cluster).orElseThrow(EcsException::clusterNotFound);
    return JobRows.heads(seen, prefix())
        .filter(job -> job.request().cluster().equals(cluster))
        .filter(job -> share == null || share.equals(job.request().share()));
  }
}
