package dev.ordinal.experiment.cell;

import java.util.ArrayList;
import java.util.List;

/** Counts the results of one kind of jobs, from the start of the measurement. */
final class Tally {
  private final String name;
  private final int schedulers;
  private boolean measuring;
  private long beganMicros;

  private long clean;
  private long conflicted;
  private long tasksPlaced;
  private long thoughtMicros;
  private double wastedMicros;
  private long abandoned;
  private final List<Long> waitsMicros = new ArrayList<>();
  private final List<Long> placedAfterMicros = new ArrayList<>();
  private final List<Integer> came = new ArrayList<>();
  private final List<Effort> efforts = new ArrayList<>();

  /** Creates the tally of jobs that this many schedulers share. */
  Tally(String name, int schedulers) {
    this.name = name;
    this.schedulers = schedulers;
  }

  void begin(long nowMicros) {
    measuring = true;
    beganMicros = nowMicros;
  }

  void submitted(int tasks) {
    if (measuring) {
      came.add(tasks);
    }
  }

  /** Counts the first time that a scheduler starts on a job. */
  void begun(long waitMicros) {
    if (measuring) {
      waitsMicros.add(waitMicros);
    }
  }

  /** Counts an attempt. Planned tasks that were not placed had conflicts. */
  void decided(long micros, int planned, int placed) {
    if (!measuring) {
      return;
    }
    int refused = planned - placed;
    if (refused > 0) {
      conflicted++;
    } else if (planned > 0) {
      clean++;
    }
    tasksPlaced += placed;
    thoughtMicros += micros;
    wastedMicros += planned == 0 ? micros : (double) micros * refused / planned;
  }

  /** Counts a completely placed job. */
  void placed(long afterMicros, Effort effort) {
    if (measuring) {
      placedAfterMicros.add(afterMicros);
      efforts.add(effort);
    }
  }

  void abandoned() {
    if (measuring) {
      abandoned++;
    }
  }

  ClassFigures figures(long nowMicros) {
    double spanMicros = Math.max(1, nowMicros - beganMicros);
    long offered = came.stream().mapToLong(Integer::longValue).sum();
    return new ClassFigures(
        name,
        clean == 0 ? Double.POSITIVE_INFINITY : (double) conflicted / clean,
        offered == 0 ? 1 : (double) tasksPlaced / offered,
        thoughtMicros / spanMicros / schedulers,
        thoughtMicros == 0 ? 0 : wastedMicros / thoughtMicros,
        Seconds.of(waitsMicros),
        Seconds.of(placedAfterMicros),
        abandoned,
        came,
        efforts);
  }
}
