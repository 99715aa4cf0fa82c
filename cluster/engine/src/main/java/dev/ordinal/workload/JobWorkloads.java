package dev.ordinal.workload;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of batch jobs, as far as they concern other schedulers. For one thread. */
public final class JobWorkloads {
  /** The group of a job's tasks begins with this text. */
  public static final String GROUP = "job:";

  /** The name of the shelf that holds the jobs. */
  public static final String SHELF = "jobs";

  /** The name of the shelf that holds the tasks of large jobs. */
  public static final String SLICES = "job-slices";

  private static final Shelf<Head> HEADS = new Shelf<>(SHELF, Head.class);

  private final Catalog seen;
  private final Map<String, Optional<Request>> byName = new HashMap<>();

  record Head(
      @JsonProperty("wish") @Nullable Request request, @Nullable Object end, boolean ending) {}

  record Parts(@Nullable List<Part> parts) {}

  record Part(@Nullable String state, @Nullable String task) {
    boolean isPresent() {
      return "STARTED".equals(state) || "STOPPING".equals(state);
    }
  }

  record Request(boolean gang, int priority, @Nullable Settings settings) {
    Topology topology() {
      return settings == null || settings.topology == null ? Topology.ANY : settings.topology;
    }
  }

  record Settings(@Nullable Topology topology) {}

  JobWorkloads(Catalog seen) {
    this.seen = seen;
  }

  /** Anybody can start a task in a job's group. Only a scheduler's tasks count. */
  static boolean isOfScheduler(Task task) {
    return !task.entitlement().scheduler().equals(Entitlement.RUN_TASK);
  }

  /** Returns the name of the job whose scheduler has started a task. */
  static Optional<String> jobOf(Task task) {
    String group = task.group();
    return group.startsWith(GROUP) && !group.contains("/") && isOfScheduler(task)
        ? Optional.of(group.substring(GROUP.length()))
        : Optional.empty();
  }

  /** Returns what the task's job asks for, or nothing if the task belongs to no job. */
  Optional<Request> request(Task task) {
    return jobOf(task).flatMap(job -> byName.computeIfAbsent(job, this::request));
  }

  private Optional<Request> request(String job) {
    return seen.view()
        .get(HEADS.key(job))
        .flatMap(row -> seen.documents().tryReadPart(row, Head.class))
        .map(Head::request);
  }

  /**
   * Returns the IDs of the tasks whose ends a job still has to read. A gang is judged by all of
   * them.
   */
  public static Set<String> awaitedTasks(Catalog seen, String job) {
    Optional<Row> own = seen.view().get(HEADS.key(job));
    Request request =
        own.flatMap(row -> seen.documents().tryReadPart(row, Head.class))
            .filter(head -> head.end == null || head.ending)
            .map(Head::request)
            .orElse(null);
    if (request == null) {
      return Set.of();
    }
    KeyRange slices = KeyRange.prefix(new Shelf<>(SLICES, Parts.class).key(job + "."));
    return Stream.concat(own.stream(), seen.view().scan(slices))
        .flatMap(row -> seen.documents().tryReadPart(row, Parts.class).map(Parts::parts).stream())
        .flatMap(List::stream)
        .filter(part -> request.gang || part.isPresent())
        .flatMap(part -> Stream.ofNullable(part.task))
        .collect(Collectors.toSet());
  }
}
