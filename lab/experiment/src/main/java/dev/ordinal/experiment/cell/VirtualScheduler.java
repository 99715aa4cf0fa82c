package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.Placement;
import dev.ordinal.experiment.stored.PlanWriter;
import dev.ordinal.simulation.world.Agenda;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A scheduler whose decisions take virtual time. It handles one job at a time: it reads the
 * cluster, thinks, commits its plan, and keeps refused tasks for another attempt. After some
 * attempts it may reserve the capacity before it thinks; all schedulers see that.
 */
final class VirtualScheduler {
  /** The limit of the Omega paper. */
  static final int ATTEMPTS_MAX = 1_000;

  private final Cell cell;
  private final Agenda agenda;
  private final Access access;
  private final JobQueue queue;
  private final PlanWriter writer;
  private final SplittableRandom lives;
  private boolean thinking;

  /**
   * Creates a scheduler without jobs.
   *
   * @param queue chooses jobs by the view of {@code access}
   * @param lives the run times of tasks
   */
  VirtualScheduler(
      Cell cell,
      Agenda agenda,
      Access access,
      JobQueue queue,
      PlanWriter writer,
      SplittableRandom lives) {
    this.cell = cell;
    this.agenda = agenda;
    this.access = access;
    this.queue = queue;
    this.writer = writer;
    this.lives = lives;
  }

  void submit(Job job) {
    queue.add(job);
    think();
  }

  private void think() {
    if (!thinking && !queue.isEmpty()) {
      thinking = true;
      access.request(this::look);
    }
  }

  /** Thinking takes time even if nothing fits, as in the Omega paper. */
  private void look() {
    JobQueue.Turn turn = queue.next();
    Job job = turn.job();
    if (job.attempts() == 0) {
      job.tally().begun(agenda.now() - job.submittedMicros());
    }
    // The decision depends only on this view, so it can be computed now and committed later.
    long seen = cell.lastOrder();
    long micros = job.thinkingMicros();
    if (turn.held()) {
      List<Placement> placements = commit(turn, seen);
      agenda.after(micros, () -> decided(turn, placements, micros));
    } else {
      agenda.after(micros, () -> decided(turn, commit(turn, seen), micros));
    }
  }

  private List<Placement> commit(JobQueue.Turn turn, long seen) {
    return turn.plan().isEmpty() ? List.of() : cell.commit(writer, turn.plan(), seen);
  }

  private void decided(JobQueue.Turn turn, List<Placement> placements, long micros) {
    Job job = turn.job();
    for (Placement placement : placements) {
      agenda.after(job.lifeMicros(lives), () -> end(placement));
    }
    job.attempted(placements);
    job.tally().decided(micros, turn.plan().size(), placements.size());
    if (job.open().isEmpty()) {
      queue.remove(job);
      job.tally().placed(agenda.now() - job.submittedMicros(), job.effort());
    } else if (job.attempts() < ATTEMPTS_MAX) {
      queue.keep(job);
    } else {
      queue.remove(job);
      job.tally().abandoned();
    }
    access.settle(placements);
    thinking = false;
    think();
  }

  private void end(Placement placement) {
    cell.end(placement);
    access.ended(placement);
  }
}
