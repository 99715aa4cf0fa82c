package dev.ordinal.workload;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Topology;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the rows of batch jobs, as far as they concern other schedulers. For one thread. */
public final class JobWorkloads {
  /** The group of a job's tasks begins with this text. */
  public static final String GROUP = "job:";

  /** The name of the shelf that holds the jobs. */
  public static final String SHELF = "jobs";

  /** An ended job is kept for this long. */
  public static final Duration KEPT = Duration.ofDays(1);

  private static final Shelf<Head> HEADS = new Shelf<>(SHELF, Head.class);

  private final Catalog seen;
  private final Map<String, Optional<Request>> byGroup = new HashMap<>();

  record Head(@Nullable Request wish) {}

  record Request(boolean gang, int priority, @Nullable Settings settings) {
    Topology topology() {
      return settings == null || settings.topology == null ? Topology.ANY : settings.topology;
    }
  }

  record Settings(@Nullable Topology topology) {}

  JobWorkloads(Catalog seen) {
    this.seen = seen;
  }

  /** Anybody can start a task in a job's group. Only the tasks of the job scheduler count. */
  static boolean isOfScheduler(Task task) {
    return task.entitlement().scheduler().equals(Entitlement.OF_JOB.scheduler());
  }

  /** Returns what the task's job asks for, or nothing if the task belongs to no job. */
  Optional<Request> request(Task task) {
    String group = task.group();
    if (!group.startsWith(GROUP) || group.contains("/") || !isOfScheduler(task)) {
      return Optional.empty();
    }
    return byGroup.computeIfAbsent(
        group,
        _ ->
            seen.view()
                .get(HEADS.key(group.substring(GROUP.length())))
                .flatMap(row -> seen.documents().tryReadPart(row, Head.class))
                .map(Head::wish));
  }
}
