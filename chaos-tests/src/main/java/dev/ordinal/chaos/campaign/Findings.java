package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.Anomaly;
import dev.ordinal.chaos.history.Check;
import dev.ordinal.chaos.history.Guarantee;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.chaos.load.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects what the checkers of one run have examined and found. */
final class Findings {
  private final List<Anomaly> anomalies = new ArrayList<>();
  private final List<String> disagreements = new ArrayList<>();
  private final List<String> backupErrors = new ArrayList<>();
  private final List<String> outages = new ArrayList<>();
  private final List<String> otherErrors = new ArrayList<>();
  private final List<String> stalls = new ArrayList<>();
  private final List<String> harms = new ArrayList<>();
  private long lastingFaults;
  private long neighbours;
  private long replicas;
  private long restoredOrders;
  private long recoveries;

  void judged(List<Anomaly> found) {
    anomalies.addAll(found);
  }

  void comparedReplicas(int count, List<String> found) {
    replicas = count;
    disagreements.addAll(found);
  }

  void restoredBackup(long orders, List<String> found) {
    restoredOrders = orders;
    backupErrors.addAll(found);
  }

  void recoveredFromFault() {
    recoveries++;
  }

  /** The views have advanced during a lasting fault. */
  void viewsAdvanced() {
    lastingFaults++;
  }

  void viewsStalled(String why) {
    lastingFaults++;
    stalls.add("STALLED_VIEW: " + why);
  }

  /** A probe has run beside greedy neighbours, and suffered {@code found}. */
  void probed(List<String> found) {
    neighbours++;
    harms.addAll(found);
  }

  void outage(String why) {
    outages.add(why);
  }

  /** The run has ended early without proof of an outage, so availability is not checked. */
  void brokeOff(List<String> errors) {
    recoveries = 0;
    otherErrors.addAll(errors);
  }

  /** Describes each violation. */
  List<String> violations() {
    return Stream.of(otherErrors, outages, stalls, harms, backupErrors, anomalies, disagreements)
        .flatMap(List::stream)
        .map(Object::toString)
        .toList();
  }

  /** Lists every guarantee, also those that the run has not checked. */
  List<Check> checks(History history) {
    return Stream.concat(
            Stream.of(Guarantee.values()).map(guarantee -> guarantee.check(history, anomalies)),
            Stream.of(
                check(
                    "all replicas hold the same data",
                    Agreement.class,
                    replicas,
                    "replicas",
                    disagreements),
                check(
                    "the backup restores the same state",
                    BackupWatch.class,
                    restoredOrders,
                    "order IDs",
                    backupErrors),
                check("a majority keeps committing", ChaosRun.class, recoveries, "faults", outages),
                check(
                    "views advance during lasting faults",
                    ViewWatch.class,
                    lastingFaults,
                    "faults",
                    stalls),
                check("neighbours harm no light client", Probe.class, neighbours, "faults", harms)))
        .toList();
  }

  private static Check check(
      String guarantee, Class<?> checker, long checked, String unit, List<String> violations) {
    return new Check(guarantee, checker.getSimpleName(), checked, unit, violations.size());
  }
}
