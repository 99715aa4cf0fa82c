package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.JobVariables;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.reservation.Reservation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A unit is what a custom scheduler starts and suspends as one: a gang, or one task of any other
 * job.
 *
 * @param number that of its first task
 */
public record JobUnit(ResolvedJob resolved, int number) {
  /** The owners of the reservations of units begin with this text. */
  public static final String OWNERS = Reservation.PLAN_OWNERS;

  private static final Pattern OWNER = Pattern.compile(OWNERS + "[^/]+/([^:]+)(?::(\\d{1,4}))?");

  /** Returns the units of one slice. */
  public static Stream<JobUnit> in(ResolvedJob job, int slice) {
    JobRequest request = job.job().request();
    int until = request.gang() ? 1 : Math.min(request.count(), (slice + 1) * Slice.TASKS_MAX);
    return IntStream.range(slice * Slice.TASKS_MAX, until)
        .mapToObj(number -> new JobUnit(job, number));
  }

  /** Returns the slice of the unit that has this {@link #owner}. */
  public static Optional<Slice.Id> sliceOf(String owner) {
    Matcher parts = OWNER.matcher(owner);
    return parts.matches()
        ? Optional.of(
            Slice.Id.ofTask(
                parts.group(1), Integer.parseInt(Objects.requireNonNullElse(parts.group(2), "0"))))
        : Optional.empty();
  }

  public static QueueSpec queueOf(String scheduler) {
    return QueueSpec.of(scheduler, OWNERS + scheduler + "/");
  }

  public Job job() {
    return resolved.job();
  }

  public String id() {
    return job().request().gang() ? job().name() : JobVariables.childId(job(), number);
  }

  /** Returns the owner of its reservations. */
  public String owner() {
    return queueOf(job().scheduler()).ownerPrefix() + id();
  }

  public Slice.Id slice() {
    return Slice.Id.ofTask(job().name(), number);
  }

  public int tasks() {
    return job().request().gang() ? job().request().count() : 1;
  }

  public List<JobTask> parts() {
    return job().request().gang() ? job().parts() : List.of(resolved.state().part(number));
  }

  /** Returns whether it only lacks capacity. */
  public boolean isReady() {
    return job().isOpen() && parts().stream().allMatch(JobTask::isReady);
  }

  /** Returns whether a later form of its slice has the same open run, scheduler and attempt. */
  public boolean goesOnIn(Slice later) {
    return later.job().isOpen()
        && later.job().submittedAt().equals(job().submittedAt())
        && later.job().scheduler().equals(job().scheduler())
        && later.part(number).starts() == parts().getFirst().starts();
  }

  /** Returns whether it has had an attempt that no failure, fault or preemption has ended. */
  public boolean wasSuspended() {
    return parts().getFirst().starts() > parts().getFirst().attempts().total();
  }

  public Shape shape() {
    return resolved.shape(tasks());
  }

  /** Returns it as waiting work for these instances, or for any if there are none. */
  public Backlog.Entry entry(Arrival arrival, List<String> instances) {
    return new Backlog.Entry(
        new WaitingWork(owner(), shape(), tasks(), arrival),
        resolved.rules(),
        resolved.task().definition().taskDefinitionArn(),
        (int) parts().stream().filter(JobTask::isPresent).count(),
        instances);
  }
}
