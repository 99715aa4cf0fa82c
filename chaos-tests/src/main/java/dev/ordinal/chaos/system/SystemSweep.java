package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.History;
import dev.ordinal.simulation.trace.Fingerprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** What many seeds showed, each of which was run on its own. */
public final class SystemSweep {
  private final List<SystemRun> wrong = new ArrayList<>();
  private long runs;
  private long events;
  private long operations;
  private long orders;
  private long digest;

  private SystemSweep() {}

  /**
   * Runs {@code seeds} seeds from {@code from} on, on all processors; {@code progress} is told how
   * many are done.
   */
  public static SystemSweep run(long from, long seeds, LongConsumer progress) {
    SystemSweep sweep = new SystemSweep();
    LongStream.range(0, seeds)
        .map(index -> from + index)
        .parallel()
        .forEach(seed -> progress.accept(sweep.add(SystemRun.of(seed, null))));
    sweep.wrong.sort(Comparator.comparingLong(SystemRun::seed));
    return sweep;
  }

  private synchronized long add(SystemRun run) {
    History history = run.history();
    events += run.events();
    operations += history.operations().size();
    orders += history.journal().size();
    digest += Fingerprint.mix(run.seed(), run.digest());
    if (!run.wrong().isEmpty()) {
      wrong.add(run);
    }
    return ++runs;
  }

  /** Of all runs together, in whatever order they ran. */
  public long digest() {
    return digest;
  }

  /** The runs in which something did not hold, by seed. */
  public List<SystemRun> wrong() {
    return wrong;
  }

  /** The result as text, with the command that repeats each violation. */
  public String text(double seconds) {
    StringBuilder text = new StringBuilder();
    text.append(
        "%d seeds, %d events, %d operations of clients, %d order IDs, %d wrong, %.1f s%n"
            .formatted(runs, events, operations, orders, wrong.size(), seconds));
    text.append("digest %016x%n".formatted(digest));
    for (SystemRun run : wrong) {
      text.append("WRONG seed %d: %s%n".formatted(run.seed(), run.wrong()));
      text.append("  replay: ./ordinal sim system --seed %d%n".formatted(run.seed()));
    }
    return text.toString();
  }
}
