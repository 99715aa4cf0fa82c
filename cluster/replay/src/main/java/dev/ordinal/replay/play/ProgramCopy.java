package dev.ordinal.replay.play;

import dev.ordinal.testkit.SimulatedScheduler;
import java.time.Duration;

/** A scheduler that runs by itself in the simulated cluster: that of jobs, or one of the kit. */
final class ProgramCopy implements SchedulerCopy {
  private final SimulatedScheduler program;
  private long earlierConflicts;

  ProgramCopy(SimulatedScheduler program) {
    this.program = program;
  }

  @Override
  public long conflicts() {
    return program.isRunning()
        ? program.figures().conflicts().values().stream().reduce(earlierConflicts, Long::sum)
        : earlierConflicts;
  }

  @Override
  public void crash() {
    earlierConflicts = conflicts();
    program.crash();
  }

  @Override
  public void restart() {
    program.restart();
  }

  @Override
  public void loseAnswer() {
    program.loseNextAnswer();
  }

  @Override
  public void delay(Duration time) {
    program.delayMirror(time);
  }
}
