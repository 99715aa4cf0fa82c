package dev.ordinal.experiment;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.experiment.cell.Behaviour;
import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.JobClass;
import dev.ordinal.experiment.cell.Kind;
import dev.ordinal.experiment.cell.Machines;
import dev.ordinal.experiment.cell.Setup;
import dev.ordinal.experiment.cell.Team;
import java.util.List;
import java.util.Locale;

/** One row of the table of conflicts. */
record ConflictPoint(String policy, Way way, int schedulers) {
  private static final Machines MACHINES = new Machines(1_000, 16, 0.6);

  /** The share of cores used by tasks that come and go. */
  private static final double MOVING = 0.2;

  /** The share of time that a scheduler would think without conflicts. */
  private static final double BUSYNESS = 0.5;

  private static final double TASKS = 10;

  private static final DecisionTime THINKING = DecisionTime.OMEGA;

  /**
   * What counts as a conflict, what happens to the job's other tasks, and how many nodes a task
   * names.
   */
  record Way(Detection detection, CommitMode commit, int alternatives) {
    static final List<Way> ALL =
        List.of(
            new Way(Detection.JOURNAL, CommitMode.GANG, 1),
            new Way(Detection.NODE, CommitMode.GANG, 1),
            new Way(Detection.NODE, CommitMode.INCREMENTAL, 1),
            new Way(Detection.RESOURCE, CommitMode.GANG, 1),
            new Way(Detection.RESOURCE, CommitMode.INCREMENTAL, 1),
            new Way(Detection.RESOURCE, CommitMode.GANG, 3),
            new Way(Detection.RESOURCE, CommitMode.INCREMENTAL, 3));

    /** The form of transactions with at most this many tasks. */
    PlanShape shape(int tasksMax) {
      return new PlanShape(detection, commit, tasksMax, alternatives);
    }

    /** The description in tables: {@code resource, gang, 3 alternatives}. */
    @Override
    public String toString() {
      String words = (detection + ", " + commit).toLowerCase(Locale.ROOT);
      return alternatives == 1 ? words : words + ", " + alternatives + " alternatives";
    }
  }

  Setup setup(int jobs) {
    double jobsPerSecond =
        schedulers * BUSYNESS / (THINKING.jobSeconds() + THINKING.taskSeconds() * TASKS);
    double taskSeconds = MOVING * MACHINES.allCores() / (jobsPerSecond * TASKS);
    JobClass only = new JobClass(new Kind("job", THINKING), jobsPerSecond, TASKS, taskSeconds);
    return new Setup(
        MACHINES,
        new Behaviour(DemoPolicy.named(policy), way.shape(100), false),
        List.of(new Team(schedulers, List.of(only))),
        jobs);
  }

  /** Begins a row about this point. */
  ReportTable.Row row(ReportTable table) {
    return table
        .row()
        .cell("choice", policy)
        .cell("detection", way.detection())
        .cell("commit", way.commit())
        .cell("alternatives", way.alternatives())
        .cell("schedulers", schedulers);
  }
}
