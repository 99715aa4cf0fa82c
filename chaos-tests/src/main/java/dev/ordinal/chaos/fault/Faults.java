package dev.ordinal.chaos.fault;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The faults of one kind of cluster, by name. */
public final class Faults {
  private final Map<String, Fault> byName = new LinkedHashMap<>();

  private Faults(Stream<List<Fault>> faults) {
    faults.flatMap(List::stream).forEach(fault -> byName.put(fault.name(), fault));
  }

  /** The faults for every kind of cluster, and {@code more}. */
  public static Faults with(List<Fault> more) {
    return new Faults(
        Stream.of(
            ProcessFaults.all(),
            NetworkFaults.all(),
            DiskFaults.all(),
            DiskFaults.ofCheckpoints(),
            DoubleFaults.all(),
            MemberFaults.all(),
            ClientFaults.all(),
            LastingFaults.all(),
            more));
  }

  /** The faults for replicas that are connected through this process, which can delay bytes. */
  public static Faults ofProcesses() {
    return with(
        Stream.of(
                NetworkFaults.delays(),
                LastingFaults.ofSize(),
                CopiedDisks.all(),
                GreedyNeighbours.all())
            .flatMap(List::stream)
            .toList());
  }

  /** Those of {@link #ofProcesses}, without the two that add native clients to the history. */
  public static Faults withEtcdClients() {
    Faults faults = ofProcesses();
    faults.byName.keySet().removeAll(List.of("kill-schedulers", "rot-lock"));
    return faults;
  }

  public List<Fault> all() {
    return List.copyOf(byName.values());
  }

  /** Throws {@link IllegalArgumentException} with a list of all names if there is no such fault. */
  public Fault named(String name) {
    Fault fault = byName.get(name);
    if (fault == null) {
      throw new IllegalArgumentException(
          "there is no fault %s; the faults are %s"
              .formatted(name, String.join(", ", byName.keySet())));
    }
    return fault;
  }
}
