package dev.ordinal.experiment.cell;

import static com.google.common.base.Preconditions.checkState;

import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.experiment.plan.JobPlanner;
import dev.ordinal.experiment.plan.NodeChoice;
import dev.ordinal.experiment.stored.PlanWriter;
import dev.ordinal.simulation.world.Agenda;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** One run of a {@link Setup}, in virtual time. */
public final class CellRun {
  private static final int WARM_UP_PARTS = 5;
  private static final ResourceRequest CORE =
      new ResourceRequest(Machines.CORE_MILLI, 0, 0, 0, List.of());

  private final Setup setup;
  private final Agenda agenda = new Agenda();
  private final Cell cell;
  private final List<Tally> tallies = new ArrayList<>();
  private int arrived;

  /** Creates the jobs of one class and gives them to the schedulers of its team. */
  private record Stream(
      JobClass jobs, Tally tally, List<VirtualScheduler> schedulers, SplittableRandom draws) {}

  private CellRun(Setup setup) {
    this.setup = setup;
    this.cell = new Cell(setup.machines().cluster());
  }

  /**
   * Executes the whole run.
   *
   * @return the figures of each class of jobs; equal seeds give equal figures
   */
  public static List<ClassFigures> of(Setup setup, long seed) {
    CellRun run = new CellRun(setup);
    SplittableRandom draws = new SplittableRandom(seed);
    run.take(draws.split());
    run.createAll(draws);
    while (run.arrived < setup.jobs()) {
      checkState(run.agenda.next(Long.MAX_VALUE), "the jobs ended too early");
    }
    run.cell.audit();
    return run.tallies.stream().map(tally -> tally.figures(run.agenda.now())).toList();
  }

  /** Fills the machines at random with tasks that never end. */
  private void take(SplittableRandom draws) {
    JobPlanner planner = new JobPlanner(cell.view(), DemoPolicy.RANDOM, draws.split());
    PlanWriter writer = new PlanWriter("before", PlanShape.single());
    int cores = (int) (setup.machines().allCores() * setup.machines().taken());
    int sizeMax = setup.behaviour().shape().batch();
    for (int from = 0; from < cores; from += sizeMax) {
      int size = Math.min(sizeMax, cores - from);
      List<NodeChoice> plan = planner.plan(tasks("before-" + from, size), 1, false, _ -> {});
      List<Placement> placements = cell.commit(writer, plan, cell.lastOrder());
      checkState(placements.size() == size, "%s of %s fit", placements.size(), size);
    }
  }

  private static List<PendingTask> tasks(String job, int size) {
    return IntStream.range(0, size).mapToObj(i -> new PendingTask(job + "-" + i, CORE)).toList();
  }

  private void createAll(SplittableRandom draws) {
    SchedulerFactory factory = new SchedulerFactory(cell, agenda, setup.behaviour());
    for (Team team : setup.teams()) {
      create(team, factory, draws.split());
    }
  }

  private void create(Team team, SchedulerFactory factory, SplittableRandom draws) {
    List<VirtualScheduler> schedulers = new ArrayList<>();
    for (int i = 0; i < team.schedulers(); i++) {
      schedulers.add(factory.create(draws));
    }
    for (JobClass jobs : team.classes()) {
      Tally tally = new Tally(jobs.kind().name(), team.schedulers());
      tallies.add(tally);
      awaitJob(new Stream(jobs, tally, schedulers, draws.split()));
    }
  }

  private void awaitJob(Stream stream) {
    long pause = Draws.exponentialMicros(stream.draws(), 1 / stream.jobs().jobsPerSecond());
    agenda.after(pause, () -> arrive(stream));
  }

  private void arrive(Stream stream) {
    arrived++;
    if (arrived == setup.jobs() / WARM_UP_PARTS) {
      tallies.forEach(each -> each.begin(agenda.now()));
    }
    JobClass jobs = stream.jobs();
    int size =
        Math.min(
            setup.behaviour().shape().batch(), Draws.geometric(stream.draws(), jobs.tasksMean()));
    ToLongFunction<SplittableRandom> life =
        lives -> Draws.exponentialMicros(lives, jobs.taskSeconds());
    List<PendingTask> tasks = tasks("job-" + arrived, size);
    Job job = new Job(stream.tally(), jobs.kind().thinking(), life, agenda.now(), tasks);
    stream.schedulers().get(stream.draws().nextInt(stream.schedulers().size())).submit(job);
    awaitJob(stream);
  }
}
