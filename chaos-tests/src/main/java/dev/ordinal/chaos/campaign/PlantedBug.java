package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.Anomaly.Kind;
import dev.ordinal.chaos.system.SystemRun;
import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.Mutants;
import java.util.List;
import java.util.stream.Stream;

/**
 * A bug that runs of real replicas must find. Most are also planted in the simulator, by the same
 * edits of the sources. M19 shows itself in processes only: containers die too slowly. M13, too
 * long a lease, is left to the simulator: a read would have to hit the moment in which a frozen
 * leader wakes up.
 *
 * @param faults the names of the faults that reveal it
 * @param serverOptions the options that replicas need to show it
 * @param anomalies what the judges call its effect on clients; timing decides which they see
 */
record PlantedBug(
    Mutant mutant, List<String> faults, List<String> serverOptions, List<Kind> anomalies) {
  private static final List<String> THREADS = List.of("--threads=separate");

  /** Readers and subscribers can have seen a lost commit whose writer got no answer. */
  private static final List<Kind> LOST_COMMIT =
      List.of(
          Kind.WRONG_OUTCOME,
          Kind.WRONG_READ,
          Kind.WRONG_SUBSCRIPTION,
          Kind.INCOMPATIBLE_ORDER,
          Kind.G_SINGLE,
          Kind.G_SINGLE_REALTIME,
          Kind.NOT_LINEARIZABLE);

  private static final List<Kind> STALE_READ =
      List.of(Kind.OUTDATED, Kind.G_SINGLE_REALTIME, Kind.NOT_LINEARIZABLE);
  private static final List<Kind> MISSING_KEY =
      List.of(Kind.WRONG_READ, Kind.WRONG_REFUSAL, Kind.MISFIT, Kind.NOT_LINEARIZABLE);
  private static final List<Kind> REPEATED_COMMIT =
      List.of(Kind.TWICE, Kind.DUPLICATE_ELEMENT, Kind.WRONG_OUTCOME);
  private static final List<Kind> SKIPPED_RECORD =
      List.of(Kind.WRONG_SUBSCRIPTION, Kind.ORDER_NOT_DENSE);

  /** Whether a judge has seen this bug's effect. A timeout or a crash does not count. */
  boolean isShownBy(String finding) {
    return mutant.isShownBy(finding)
        || anomalies.stream().anyMatch(kind -> finding.startsWith(kind + ": "));
  }

  static List<PlantedBug> all() {
    return List.of(
        bug("M2 an acceptance leaves before it is durable", LOST_COMMIT, THREADS, "unwritten"),
        bug("M10 reads need no confirmation", STALE_READ, List.of(), "pause-leader", "cut-leader"),
        bug("M19 a write error is swallowed", LOST_COMMIT, THREADS, "unwritten"),
        bug(
            "M22 a disk that forgot its votes goes on voting",
            LOST_COMMIT,
            List.of(),
            "old-majority"),
        bug("M31 what cannot be read does not exist", MISSING_KEY, List.of(), "rot-lock"),
        bug(
            "M26 a session forgets by the age of its process",
            REPEATED_COMMIT,
            List.of(),
            "kill-leader",
            "break-connections"),
        bug(
            "M28 a subscription resumes one too late",
            SKIPPED_RECORD,
            List.of(),
            "kill-follower",
            "kill-leader"),
        bug(
            "M32 a key outside a mirror reads as absent",
            List.of(Kind.WRONG_MIRROR_READ),
            List.of(),
            "kill-follower"),
        ofPools("M33 an allocation is freed twice", Kind.ALLOCATED_TWICE),
        ofPools("M34 the allocations of an expired row are never freed", Kind.LEAKED),
        ofPools(
            "M35 allocations are lost in the snapshots of readers, mirrors and backups",
            Kind.LEAKED),
        ofPools("M36 an overcommitted pool admits ordinary allocations", Kind.MISFIT),
        ofPools("M37 a move takes a row off its lease", Kind.WRONG_END),
        ofPools("M38 clearing a pool leaves one of several holders", Kind.WRONG_EFFECT),
        ofPools("M60 a pool takes a second reservation", Kind.MISFIT),
        ofPools("M61 a name outlives its holder", Kind.LEAKED),
        ofPools("M62 a partial move frees the quota", Kind.WRONG_EFFECT),
        ofPools("M63 a swap is judged only in order", Kind.WRONG_REFUSAL),
        bug(
            "M70 a new leader ignores the receipts of the last one",
            List.of(Kind.PLACED_TWICE, Kind.WRONG_PLACEMENT),
            List.of(),
            "kill-leader",
            "break-connections"),
        bug(
            "M71 a call that is sent again loses its turn",
            List.of(Kind.OVERTAKEN),
            List.of(),
            "kill-leader"),
        bug(
            "M49 subscribers stay on a replica that is cut off",
            List.of(),
            List.of(),
            "broken-link"));
  }

  private static PlantedBug ofPools(String name, Kind anomaly) {
    return bug(name, List.of(anomaly), List.of(), "kill-follower");
  }

  private static PlantedBug bug(
      String name, List<Kind> anomalies, List<String> serverOptions, String... faults) {
    List<Mutant> known =
        Stream.of(
                Mutants.ofConsensus(),
                Mutants.read(SystemRun.class, "journal.diff"),
                Mutants.read(SystemRun.class, "pools.diff"),
                Mutants.read(SystemRun.class, "placer.diff"),
                Mutants.read(PlantedBug.class, "replicas.diff"))
            .flatMap(List::stream)
            .toList();
    return new PlantedBug(Mutants.named(name, known), List.of(faults), serverOptions, anomalies);
  }
}
