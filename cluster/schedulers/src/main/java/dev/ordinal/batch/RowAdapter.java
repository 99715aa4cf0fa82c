package dev.ordinal.batch;

import com.google.common.collect.Lists;
import dev.ordinal.batch.model.Job;
import dev.ordinal.kit.QueueOutlet;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.kit.Shares;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.WaitingTask;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Turns the rows of a {@link TaskQueue} into jobs, while its scheduler is one of jobs. It serves
 * one state, and one call.
 */
final class RowAdapter {
  /** The most jobs of one pass, so that a long queue does not delay other work. */
  private static final int PASS_MAX = 1_000;

  private static final int BATCH_MAX = 200;

  /** A name with this character does not lead back to its key. */
  private static final int UNDECODABLE = 0xFFFD;

  private final Catalog seen;
  private final TaskQueue queue;
  private final QueueOutlet rows;

  /** Says why rows stay, by name. */
  private final Map<String, String> problems = new TreeMap<>();

  private record Admitted(String row, Job job) {}

  RowAdapter(Catalog seen, TaskQueue queue) {
    this.seen = seen;
    this.queue = queue;
    this.rows = new QueueOutlet(seen, queue);
  }

  /** Converts the oldest rows. No change announces a scheduler, so rows that stay need a timer. */
  Revisit convert(ClusterStore store, InstantSource clock, Shares shares) {
    if (rows.isEmpty()) {
      return Revisit.NEVER;
    }
    long storedJobs = store.jobCount();
    if (isForJobs() && obstacle(storedJobs).isEmpty() && shares.has(queue.scheduler())) {
      List<Admitted> left = admit(storedJobs, new Moment(clock.millis()));
      while (!left.isEmpty()) {
        List<Admitted> batch = left.subList(0, Math.min(left.size(), BATCH_MAX));
        int done = store.change(draft -> replaceSome(draft, batch));
        left = done == 0 ? List.of() : left.subList(done, left.size());
      }
    }
    return Revisit.SOON;
  }

  /** Says why rows are no jobs yet. */
  Stream<Diagnosis> diagnose() {
    if (rows.isEmpty()) {
      return Stream.empty();
    } else if (seen.schedulers().stream()
        .filter(each -> each.cluster() == null || queue.cluster().equals(each.cluster()))
        .noneMatch(each -> each.scheduler().equals(queue.scheduler()))) {
      return Stream.of(
          Diagnosis.of(
              Diagnosis.Cause.NO_SCHEDULER,
              "No scheduler named %s is running. Its queue has %s."
                  .formatted(queue.scheduler(), Phrases.count(rows.size(), "row"))));
    } else if (!isForJobs()) {
      return Stream.empty();
    }
    long storedJobs = JobRows.count(seen);
    Optional<Diagnosis> ofAll = obstacle(storedJobs);
    if (ofAll.isPresent()) {
      return ofAll.stream();
    }
    List<Admitted> valid = admit(storedJobs, seen.documents().now());
    return Stream.concat(
        problems.entrySet().stream()
            .limit(WaitRecords.SET_MAX)
            .map(each ->
                Diagnosis.of(new WaitReason.Invalid(each.getValue()))
                    .after("Row %s stays in the queue.".formatted(each.getKey()))),
        valid.stream()
            .limit(1)
            .map(next ->
                Diagnosis.of(
                    Diagnosis.Cause.STARTING,
                    "Row %s is the next that the batch scheduler turns into a job."
                        .formatted(next.row()))));
  }

  private boolean isForJobs() {
    return Announcement.onlySendsPlans(seen, queue.cluster(), queue.scheduler());
  }

  /** Says what holds back all rows, so that none has to be read. */
  private Optional<Diagnosis> obstacle(long storedJobs) {
    try {
      Jobs.requireActive(seen, queue.cluster());
      Jobs.requireRoom(storedJobs, 1);
    } catch (EcsException refused) {
      return Optional.of(
          Diagnosis.of(new WaitReason.Invalid(String.valueOf(refused.getMessage())))
              .after("All rows stay in the queue."));
    }
    return Stream.of(queue.scheduler(), Job.SCHEDULER)
        .filter(Sharing.policy(seen, queue.cluster())::isPaused)
        .findFirst()
        .map(
            name -> Diagnosis.of(new WaitReason.Paused(name)).after("All rows stay in the queue."));
  }

  private List<Admitted> admit(long storedJobs, Moment now) {
    // A row names no author. The store has checked the right to write it.
    JobAdmission admission = new JobAdmission(seen, Rights.ALL);
    List<Admitted> admitted = new ArrayList<>();
    for (List<WaitingTask> some : Lists.partition(rows.read(problems::put), BATCH_MAX)) {
      JobRows.prefetch(Archive.including(seen), some.stream().map(RowTranslation::name));
      Set<String> used = rows.startedByKit(some);
      for (WaitingTask row : some) {
        try {
          String name = unusedName(row, used);
          Job asked = Job.submitted(name, RowTranslation.request(rows, row), now, admitted.size());
          Job job = admission.check(asked).job();
          Job.SHELF.checkStorable(name, job);
          admitted.add(new Admitted(row.name(), job));
        } catch (EcsException | IllegalArgumentException refused) {
          problems.put(row.name(), String.valueOf(refused.getMessage()));
        }
        if (admitted.size() >= Math.min(PASS_MAX, Jobs.JOBS_MAX - storedJobs)) {
          return admitted;
        }
      }
    }
    return admitted;
  }

  private String unusedName(WaitingTask row, Set<String> startedByKit) {
    String name = RowTranslation.name(row);
    if (row.name().indexOf(UNDECODABLE) >= 0) {
      throw EcsException.client("its name is not UTF-8; choose another name");
    } else if (hasJob(seen, name)) {
      throw EcsException.client("there is a job %s already; delete or rename this row", name);
    } else if (startedByKit.contains(row.name())) {
      throw EcsException.client("a row of this name has run already; delete or rename this one");
    }
    return name;
  }

  private static boolean hasJob(Catalog state, String name) {
    return JobRows.head(Archive.including(state), name).isPresent();
  }

  /** Stops at the first row that has changed, so that copies keep the order of arrival. */
  private int replaceSome(Draft draft, List<Admitted> batch) {
    Jobs.requireActive(draft, queue.cluster());
    JobRows.prefetch(Archive.including(draft), batch.stream().map(each -> each.job().name()));
    return draft.changeSome(
        batch.stream()
            .takeWhile(
                each -> rows.isUnchangedIn(draft, each.row()) && !hasJob(draft, each.job().name()))
            .toList(),
        (own, each) -> {
          queue.withdraw(own, each.row());
          Jobs.add(own, each.job());
        });
  }
}
