package dev.ordinal.agent.gpu;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides from a series of answers which GPUs are broken. Neither a failed program nor a slow
 * answer changes a verdict. For one thread at a time.
 */
public final class GpuVerdicts {
  /** A fault must stay away for so long, and a fatal one must last so long to stop tasks. */
  private static final long STEADY_NANOS = Duration.ofSeconds(15).toNanos();

  /** The time to stay away doubles, up to this, for a fault that returns within this time. */
  private static final long RELAPSE_NANOS = Duration.ofMinutes(30).toNanos();

  private final List<String> ids;

  /** The UUID that each ID had at first. Indexes can shift when a GPU disappears. */
  private final Map<String, String> uuids = new TreeMap<>();

  private final Map<String, Finding> findings = new TreeMap<>();
  private final Map<String, Recovery> recoveries = new TreeMap<>();
  private boolean hasHeard;

  /**
   * @param heldNanos how long the fault had to stay away
   */
  private record Recovery(long atNanos, long heldNanos) {}

  /**
   * @param sinceNanos when it became fatal, or ceased to be
   */
  private record Finding(GpuFault fault, long sinceNanos, long lastNanos, boolean isPresent) {}

  public GpuVerdicts(List<String> ids) {
    this.ids = List.copyOf(ids);
  }

  public void note(GpuInventory found, long nanos) {
    hasHeard |= found.state() != GpuInventory.State.SILENT;
    if (!found.isConclusive()) {
      return;
    }
    for (String id : ids) {
      found.find(id).ifPresent(gpu -> uuids.putIfAbsent(id, gpu.uuid()));
      Finding old = findings.get(id);
      Optional<GpuFault> fault = faultIn(found, id);
      if (fault.isPresent()) {
        boolean goesOn =
            old != null && old.isPresent && old.fault.isFatal() == fault.get().isFatal();
        long since = old != null && goesOn ? old.sinceNanos : nanos;
        findings.put(id, new Finding(fault.get(), since, nanos, true));
      } else if (old != null && nanos - old.lastNanos < holdNanos(id, old)) {
        findings.put(id, new Finding(old.fault, old.sinceNanos, old.lastNanos, false));
      } else if (old != null) {
        recoveries.put(id, new Recovery(nanos, holdNanos(id, old)));
        findings.remove(id);
      }
    }
  }

  /** A GPU that fails only under load would otherwise take a victim every half minute. */
  private long holdNanos(String id, Finding finding) {
    Recovery last = recoveries.get(id);
    return last == null || finding.sinceNanos - last.atNanos > RELAPSE_NANOS
        ? STEADY_NANOS
        : Math.min(2 * last.heldNanos, RELAPSE_NANOS);
  }

  /** Takes these GPUs out until the driver answers again. */
  public void noteHang(List<String> suspects, long nanos) {
    GpuFault fault = GpuFault.forNewTasks("a task has failed on it, and nvidia-smi hangs");
    suspects.forEach(id -> findings.putIfAbsent(id, new Finding(fault, nanos, nanos, true)));
  }

  private Optional<GpuFault> faultIn(GpuInventory found, String id) {
    String uuid = uuids.getOrDefault(id, id);
    return found
        .fault(uuid)
        .or(() ->
            found
                .find(uuid)
                .filter(gpu -> !found.find(id).equals(Optional.of(gpu)))
                .map(gpu ->
                    GpuFault.forNewTasks(
                        "its index has changed to %s; restart the agent with --gpus all"
                            .formatted(gpu.index()))));
  }

  /** The reasons of those of these GPUs that are broken, by ID. */
  public SortedMap<String, String> faults(List<String> asked) {
    SortedMap<String, String> reasons = new TreeMap<>();
    findings.forEach((id, finding) -> reasons.put(id, finding.fault.reason()));
    reasons.keySet().retainAll(asked);
    return reasons;
  }

  /** Those of the {@link #faults} that also concern running tasks. */
  public SortedMap<String, String> fatalFaults(List<String> asked) {
    return faults(asked.stream().filter(this::isFatal).toList());
  }

  private boolean isFatal(String id) {
    Finding finding = findings.get(id);
    return finding != null && finding.fault.isFatal();
  }

  /** Those of the {@link #faults} under which running tasks must stop. */
  public SortedMap<String, String> losses(List<String> asked) {
    return faults(asked.stream().filter(this::isLost).toList());
  }

  private boolean isLost(String id) {
    Finding finding = findings.get(id);
    return finding != null
        && finding.isPresent
        && finding.fault.isFatal()
        && finding.lastNanos - finding.sinceNanos >= STEADY_NANOS;
  }

  /** Why GPUs must not get tasks, by ID. None does before the driver's first answer. */
  public SortedMap<String, String> exclusions() {
    SortedMap<String, String> reasons = faults(ids);
    if (!hasHeard) {
      ids.forEach(id -> reasons.put(id, "nvidia-smi has not answered since the agent started"));
    }
    return reasons;
  }
}
