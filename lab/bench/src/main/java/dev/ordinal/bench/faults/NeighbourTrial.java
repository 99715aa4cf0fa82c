package dev.ordinal.bench.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Measures a probe beside one row of neighbours, on a new store.
 *
 * @param window half of the time for which a load without a natural end lasts
 * @param limit when to give up on a probe that is still paused, counted from the end of the load
 * @param divisor divides the size of the load
 */
record NeighbourTrial(Duration window, Duration limit, int divisor) {
  private static final Duration WARM_UP = Duration.ofSeconds(2);

  /** A subscriber may notice only now that the load has ended its stream. */
  private static final Duration AFTERMATH = Duration.ofSeconds(1);

  record Round(Probe.Report probe, Neighbour.Work neighbours) {
    /**
     * The round with the median pause, or the longer of the middle two. It has the failed puts and
     * the lost leases of all rounds.
     */
    static Round median(List<Round> rounds) {
      Round median =
          rounds.stream()
              .sorted(Comparator.comparingDouble(round -> round.probe.pause().longestSeconds()))
              .toList()
              .get(rounds.size() / 2);
      return new Round(
          new Probe.Report(
              median.probe.pause(),
              rounds.stream().mapToInt(round -> round.probe.failedPuts()).sum(),
              rounds.stream().allMatch(round -> round.probe.leaseHeld())),
          median.neighbours);
    }
  }

  Round measure(FaultedStore system, Neighbour row) throws IOException, InterruptedException {
    try (HostedStore store = new HostedStore(system, row.usesTls())) {
      store.start();
      try (Crowd crowd = new Crowd(store, window, divisor);
          ProbeProcess probe = new ProbeProcess(system, store.tls())) {
        requireServed(crowd, probe);
        Neighbour.Load load = row.by(crowd);
        load.prepare();
        Thread.sleep(WARM_UP);
        requireServed(crowd, probe);
        Neighbour.Work work = load.run();
        Thread.sleep(AFTERMATH);
        return new Round(probe.report(limit), work);
      }
    }
  }

  private void requireServed(Crowd crowd, ProbeProcess probe) throws IOException {
    crowd.require(probe.report(limit).pause().hasEnded(), "serve the probe");
  }
}
