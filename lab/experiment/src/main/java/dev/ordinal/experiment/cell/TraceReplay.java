package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.simulation.world.Agenda;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/**
 * Replays a {@link Recording} until all tasks are placed. Each task is its own job. Within a
 * second, tasks end before new ones are placed.
 */
public final class TraceReplay {
  private static final long MICROS = 1_000_000;
  private static final int SAMPLE_SECONDS = 10;

  /** The seed, which only random policies use. */
  private static final long SEED = 1;

  private final Recording recording;
  private final Agenda agenda = new Agenda();
  private final Cell cell;
  private final Map<String, Desk> desks = new HashMap<>();
  private final List<Tally> tallies = new ArrayList<>();
  private final List<Double> gpuShares = new ArrayList<>();

  /** The queue for a kind of jobs. */
  private record Desk(Kind kind, Tally tally, VirtualScheduler scheduler) {}

  private TraceReplay(Recording recording) {
    this.recording = recording;
    this.cell = new Cell(recording.cluster());
  }

  /**
   * Executes the whole replay.
   *
   * @param schedulers the kinds of jobs of each scheduler; every kind has one scheduler
   */
  public static Replayed of(Recording recording, Behaviour behaviour, List<List<Kind>> schedulers) {
    TraceReplay replay = new TraceReplay(recording);
    replay.createAll(schedulers, behaviour);
    replay.planAll();
    // If a task fits on no node at all, the replay ends when there are no more events.
    boolean goesOn = true;
    while (goesOn && !replay.isOver()) {
      goesOn = replay.agenda.next(Long.MAX_VALUE);
    }
    replay.cell.audit();
    return replay.figures();
  }

  private void createAll(List<List<Kind>> schedulers, Behaviour behaviour) {
    SplittableRandom draws = new SplittableRandom(SEED);
    SchedulerFactory factory = new SchedulerFactory(cell, agenda, behaviour);
    for (List<Kind> kinds : schedulers) {
      VirtualScheduler scheduler = factory.create(draws);
      for (Kind kind : kinds) {
        Tally tally = new Tally(kind.name(), 1);
        tally.begin(0);
        tallies.add(tally);
        desks.put(kind.name(), new Desk(kind, tally, scheduler));
      }
    }
  }

  private void planAll() {
    for (Arrival arrival : recording.arrivals()) {
      agenda.after(arrival.second() * MICROS, () -> agenda.after(0, () -> submit(arrival)));
    }
    long last = recording.arrivals().getLast().second();
    for (long second = 0; second <= last; second += SAMPLE_SECONDS) {
      agenda.after(second * MICROS, () -> gpuShares.add(gpuShare()));
    }
  }

  private void submit(Arrival arrival) {
    Desk desk = Objects.requireNonNull(desks.get(arrival.kind()), arrival.kind());
    // A task without run time still uses its room for placements at the same moment.
    ToLongFunction<SplittableRandom> life = _ -> Math.max(1, arrival.lifeSeconds() * MICROS);
    desk.scheduler()
        .submit(
            new Job(
                desk.tally(), desk.kind().thinking(), life, agenda.now(), List.of(arrival.task())));
  }

  private double gpuShare() {
    long all = 0;
    long free = 0;
    for (Node node : recording.cluster().nodes()) {
      for (int index = 0; index < node.shape().gpus(); index++) {
        all += DeviceSet.DEVICE_MILLI;
        free += cell.view().free(node, new NodeResource.Gpu(index));
      }
    }
    return all == 0 ? 0 : 1 - (double) free / all;
  }

  private boolean isOver() {
    return tallies.stream().mapToInt(Tally::finished).sum() == recording.arrivals().size();
  }

  private Replayed figures() {
    return new Replayed(
        tallies.stream().map(tally -> tally.figures(agenda.now())).toList(),
        gpuShares.stream().mapToDouble(Double::doubleValue).average().orElse(0),
        (double) agenda.now() / MICROS);
  }
}
