package dev.ordinal.ci.campaign;

import dev.ordinal.ci.project.Checkout;
import dev.ordinal.ci.queue.Durations;
import dev.ordinal.ci.queue.Job;
import dev.ordinal.ci.queue.Result;
import dev.ordinal.ci.queue.TestQueue;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Writes the ledger: it erases a pass at the first failure, and records one after the last job of a
 * form. So a run that is cut off keeps what it has finished.
 */
final class Recorder implements TestQueue.Listener {
  private final Checkout checkout;
  private final Campaigns campaigns;
  private final Optional<String> builtCommit;
  private final InstantSource clock;
  private final PrintStream out;
  private final Map<Job, Result> results = new HashMap<>();
  private final Set<Form> failed = new HashSet<>();

  Recorder(
      Checkout checkout,
      Campaigns campaigns,
      Optional<String> builtCommit,
      InstantSource clock,
      PrintStream out) {
    this.checkout = checkout;
    this.campaigns = campaigns;
    this.builtCommit = builtCommit;
    this.clock = clock;
    this.out = out;
  }

  @Override
  public void ended(Result result) throws IOException {
    results.put(result.job(), result);
    if (result.failed()) {
      erasePasses(result.job());
    }
    for (Form form : formsWith(result.job())) {
      List<Job> jobs = campaigns.jobsOf(form);
      if (results.keySet().containsAll(jobs)) {
        finish(form, results.values().stream().filter(each -> jobs.contains(each.job())).toList());
      }
    }
  }

  @Override
  public void crashedAfter(Job job) throws IOException {
    erasePasses(job);
  }

  private void erasePasses(Job job) throws IOException {
    failed.addAll(formsWith(job));
    if (isClean()) {
      for (Form form : formsWith(job)) {
        update(form, old -> new Ledger.Entry(Optional.empty(), old.cost(), old.nextSeed()));
      }
    }
  }

  private void finish(Form form, List<Result> ended) throws IOException {
    Tally tally = ended.stream().map(each -> each.reply().tally()).reduce(Tally.NONE, Tally::plus);
    String verdict;
    if (failed.contains(form)) {
      verdict = "FAILED";
    } else if (tally.skipped() > 0 || tally.passed() == 0) {
      verdict = "not recorded, because tests were skipped";
    } else if (!isClean()) {
      verdict = "not recorded, because the tree differs from its commit, or has changed in the run";
    } else {
      recordPass(form, ended);
      verdict = "recorded in " + Ledger.FILE;
    }
    out.printf("== %s: %s; %s%n", form, tally, verdict);
  }

  private void recordPass(Form form, List<Result> ended) throws IOException {
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    Ledger.Pass pass = new Ledger.Pass(campaigns.hashOf(form), builtCommit.orElseThrow(), now);
    List<Result> fixed = ended.stream().filter(each -> !each.job().tags().isSweep()).toList();
    long nextSeed = ended.stream().mapToLong(each -> each.reply().nextSeed()).max().orElseThrow();
    update(
        form,
        old ->
            new Ledger.Entry(
                Optional.of(pass), Optional.of(cost(fixed)), Math.max(nextSeed, old.nextSeed())));
    Durations durations = new Durations(checkout.root());
    fixed.forEach(result -> durations.measure(result.job(), result.took()));
    durations.write(
        campaigns.forms().stream().map(campaigns::jobsOf).flatMap(List::stream).toList());
  }

  /** A form takes its share of the machine, its longest job, or its heavy jobs in a row. */
  private static Duration cost(List<Result> results) {
    Duration share = Duration.ZERO;
    Duration inARow = Duration.ZERO;
    List<Duration> bounds = new ArrayList<>();
    for (Result result : results) {
      int weight = result.job().weight();
      share = share.plus(result.took().multipliedBy(weight).dividedBy(Job.MACHINE));
      inARow = weight > 1 ? inARow.plus(result.took()) : inARow;
      bounds.add(result.took());
    }
    bounds.addAll(List.of(share, inARow));
    return Collections.max(bounds);
  }

  private void update(Form form, Function<Ledger.Entry, Ledger.Entry> change) throws IOException {
    Ledger ledger = new Ledger(checkout.root());
    ledger.put(form, change.apply(ledger.get(form)));
    ledger.write(campaigns.forms());
  }

  private List<Form> formsWith(Job job) {
    return campaigns.forms().stream().filter(form -> campaigns.jobsOf(form).contains(job)).toList();
  }

  /** Only the files of the runner may differ from the commit that was built. */
  private boolean isClean() {
    return builtCommit.map(checkout::changedSince).filter(Inputs.RECORDS::containsAll).isPresent();
  }
}
