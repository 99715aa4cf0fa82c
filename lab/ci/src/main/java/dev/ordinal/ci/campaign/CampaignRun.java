package dev.ordinal.ci.campaign;

import static java.util.Comparator.comparing;

import dev.ordinal.ci.project.Checkout;
import dev.ordinal.ci.queue.Durations;
import dev.ordinal.ci.queue.Job;
import dev.ordinal.ci.queue.SweepBudget;
import dev.ordinal.ci.queue.TestQueue;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One run of campaigns. Sweeps come last, so that they can take the time that is left. */
public final class CampaignRun {
  /** The time of a class's sweeps, unless the run has a deadline. */
  private static final Duration SWEEP_TIME = Duration.ofMinutes(2);

  /** With a deadline, a class's sweeps get at least the run's time divided by this. */
  private static final int SWEEP_DIVISOR = 20;

  private final Campaigns campaigns;
  private final Durations durations;
  private final InstantSource clock;
  private final PrintStream out;
  private final TestQueue queue;
  private final int maxJobs;
  private final Set<Job> chosen = new LinkedHashSet<>();

  /**
   * Prepares a run.
   *
   * @param builtCommit the commit that was built; without one, nothing is recorded
   */
  public CampaignRun(
      Checkout checkout,
      Campaigns campaigns,
      Optional<String> builtCommit,
      TestQueue.Settings settings,
      InstantSource clock,
      PrintStream out)
      throws IOException {
    this.campaigns = campaigns;
    this.durations = new Durations(checkout.root());
    this.clock = clock;
    this.out = out;
    this.maxJobs = settings.maxJobs();
    Recorder recorder = new Recorder(checkout, campaigns, builtCommit, clock, out);
    this.queue = new TestQueue(checkout.root(), settings, out, recorder);
  }

  /** Runs all of {@code forms}. */
  public Tally all(List<Form> forms) throws IOException, InterruptedException {
    begin(forms);
    for (Job job : sweeps(chosen)) {
      queue.add(job, new SweepBudget(campaigns.nextSeedOf(job), SWEEP_TIME));
    }
    return queue.finish();
  }

  /**
   * Runs those of {@code forms} that fit into {@code time}, in their order. The first one runs in
   * any case, or a costly form would never get its turn. A form that has begun runs to its end.
   */
  public Tally within(Duration time, List<Form> forms) throws IOException, InterruptedException {
    Instant deadline = clock.instant().plus(time);
    Duration leastForSweeps = time.dividedBy(SWEEP_DIVISOR);
    for (Form form : forms) {
      List<Job> jobs = campaigns.jobsOf(form);
      int sweeps = sweeps(chosen).size() + sweeps(jobs).size();
      Instant end = deadline.minus(leastForSweeps.multipliedBy(rounds(sweeps)));
      Duration cost = campaigns.costOf(form);
      if (cost.compareTo(until(end)) < 0) {
        queue.awaitSlotFor(Collections.max(jobs, Comparator.comparingInt(Job::weight)));
      }
      Duration left = until(end);
      String figures =
          "it takes about %d s, of %d s left".formatted(cost.toSeconds(), left.toSeconds());
      if (chosen.isEmpty() || cost.compareTo(left) < 0) {
        out.printf("== %s begins: %s%n", form, figures);
        begin(List.of(form));
      } else {
        out.printf("skipped %s: %s%n", form, figures);
      }
    }
    Deque<Job> sweeps = new ArrayDeque<>(sweeps(chosen));
    long rounds = rounds(sweeps.size());
    for (int begun = 0; !sweeps.isEmpty(); begun++) {
      Job job = sweeps.remove();
      queue.awaitSlotFor(job);
      Duration share = until(deadline).dividedBy(rounds - begun / maxJobs);
      queue.add(
          job,
          new SweepBudget(
              campaigns.nextSeedOf(job), Collections.max(List.of(share, leastForSweeps))));
    }
    return queue.finish();
  }

  private void begin(List<Form> forms) {
    List<Job> jobs =
        forms.stream()
            .flatMap(form -> campaigns.jobsOf(form).stream())
            .sorted(comparing(Job::name))
            .toList();
    for (Job job : durations.longestFirst(jobs)) {
      if (chosen.add(job) && !job.tags().isSweep()) {
        queue.add(job, SweepBudget.NONE);
      }
    }
  }

  private static List<Job> sweeps(Collection<Job> jobs) {
    return jobs.stream().filter(job -> job.tags().isSweep()).toList();
  }

  private long rounds(int jobs) {
    return Math.ceilDiv(jobs, maxJobs);
  }

  private Duration until(Instant moment) {
    Duration left = Duration.between(clock.instant(), moment);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
