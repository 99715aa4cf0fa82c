package dev.ordinal.batch.plan;

import static dev.ordinal.batch.plan.Samples.GRADE;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** A cluster whose one {@link Backlog} follows all changes, as that of a scheduler does. */
final class SimulatedQueue {
  final Backlog backlog = new Backlog();
  final List<Running> running = new ArrayList<>();
  final Map<String, List<String>> holders = new TreeMap<>();
  Queue settings = Queue.USUAL;
  long nowMillis;
  int searches;

  private final List<Instance> empty = new ArrayList<>();
  private Fleet fleet = Fleet.of(List.of());
  private int submitted;

  record Running(String instance, Candidate job, int number) {}

  /** Memory differs by less than any task needs, so packing has no ties. */
  void addInstance(int size) {
    int number = fleet.instances().size();
    fleet =
        fleet.with(
            new Instance(
                "i" + number,
                true,
                new Instance.Agent(true, "1", "", 0),
                new Free(size, size * 1000L + number, new TreeSet<>()),
                new TreeMap<>(),
                new TreeMap<>()));
    empty.add(fleet.instance("i" + number).orElseThrow());
    backlog.reconsider(() -> empty);
  }

  void submit(JobRequest wish, int cpu, int memory) {
    Job job =
        Job.submitted(
            "j" + submitted,
            Samples.sized(wish, cpu, memory * 1000),
            new Moment(nowMillis),
            submitted);
    submitted++;
    backlog.put(new Candidate(JobState.of(job), Shape.of(job, GRADE)));
  }

  QueuePlanner planner(Backlog of) {
    long cpuMax = empty.stream().mapToLong(each -> each.free().cpu()).max().orElse(0);
    return new QueuePlanner(
        settings,
        of,
        new PlainClusterView(
            fleet, new Resources(100, 100_000, 0), holders, cpuMax, () -> searches++),
        new Random(1));
  }

  void start(Turn turn) {
    Candidate job = turn.candidate();
    if (!turn.places().isEmpty()) {
      holders.remove(job.name());
    }
    turn.places()
        .forEach((number, instance) -> {
          change(instance, each -> each.with(job.need(), job.job().group()));
          running.add(new Running(instance, job, number));
          become(job.name(), number, JobTask.State.STARTED);
        });
  }

  void end(int index, JobTask.State next) {
    Running ended = running.remove(index);
    change(ended.instance, each -> each.without(ended.job.need(), ended.job.job().group()));
    become(ended.job.name(), ended.number, next);
  }

  private void change(String instance, UnaryOperator<Instance> change) {
    fleet = fleet.with(change.apply(fleet.instance(instance).orElseThrow()));
  }

  private void become(String name, int number, JobTask.State state) {
    Candidate job = backlog.job(name).orElseThrow();
    Slice slice = job.state().slice(number / Slice.TASKS_MAX);
    List<JobTask> parts = new ArrayList<>(slice.parts());
    parts.set(
        number % Slice.TASKS_MAX,
        JobTask.NEW.in(state).withTask(name + "/" + number).withStarts(1));
    backlog.put(new Candidate(job.state().with(slice.with(parts)), job.shape()));
  }
}
