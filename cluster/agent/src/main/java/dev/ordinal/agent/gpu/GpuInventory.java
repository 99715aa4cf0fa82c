package dev.ordinal.agent.gpu;

import dev.ordinal.agent.gpu.GpuDevice.Kind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The GPUs of a machine, as one answer of the driver lists them.
 *
 * @param complaint says what is amiss, unless the list is complete
 */
public record GpuInventory(List<GpuDevice> devices, State state, String complaint) {
  public static final GpuInventory SILENT = without(State.SILENT, "nvidia-smi does not answer");

  /** The forms of the ID of a MIG device. */
  static final Pattern PART = Pattern.compile("MIG-.+|\\d+:\\d+");

  public GpuInventory {
    devices = List.copyOf(devices);
  }

  /** What the absence of a GPU from the list means. */
  public enum State {
    /** The machine has no others. */
    COMPLETE,
    /** Likewise, but the driver warns of something that does not stop work. */
    WARNED,
    /** The driver has lost the others. */
    INCOMPLETE,
    /** The driver serves no new process. Running ones may go on. */
    DOWN,
    /** Nothing, as there is no {@code nvidia-smi} to ask. */
    NOT_INSTALLED,
    /** Nothing, as the query was refused or its answer is unreadable. */
    UNREADABLE,
    /** Nothing, as the answer did not come in time. */
    SILENT
  }

  public static GpuInventory without(State state, String complaint) {
    return new GpuInventory(List.of(), state, complaint);
  }

  /** The same devices, of which one may have been lost since. */
  public GpuInventory outdated() {
    return new GpuInventory(devices, SILENT.state, SILENT.complaint);
  }

  /** Whether it says anything about the health of GPUs. */
  public boolean isConclusive() {
    return state != State.UNREADABLE && state != State.SILENT;
  }

  boolean isComplete() {
    return state == State.COMPLETE || state == State.WARNED;
  }

  /** Finds a GPU by its index, its UUID, or a beginning that only its UUID has. */
  public Optional<GpuDevice> find(String id) {
    List<GpuDevice> begun = devices.stream().filter(each -> each.uuid().startsWith(id)).toList();
    return devices.stream()
        .filter(each -> each.index().equals(id) || each.uuid().equals(id))
        .findFirst()
        .or(() ->
            begun.stream()
                .findFirst()
                .filter(_ -> begun.size() == 1 && id.matches("(GPU|MIG)-.*")));
  }

  /** Why the GPU with this ID must not get tasks. Call it only if this is conclusive. */
  Optional<GpuFault> fault(String id) {
    Optional<GpuDevice> found = find(id);
    if (found.isPresent()) {
      return found.get().fault().or(() -> split(found.get()));
    }
    return Optional.of(
        state == State.DOWN || state == State.NOT_INSTALLED
            ? GpuFault.forNewTasks(complaint)
            : GpuFault.fatal(
                "nvidia-smi no longer lists it" + (isComplete() ? "" : ": " + complaint)));
  }

  /** CUDA gives a task only the first part of such a GPU. */
  private Optional<GpuFault> split(GpuDevice gpu) {
    long parts =
        devices.stream()
            .filter(each -> each.kind() == Kind.PART && each.parent().equals(gpu.index()))
            .count();
    return gpu.kind() != Kind.SPLIT || parts == 1
        ? Optional.empty()
        : Optional.of(
            GpuFault.forNewTasks(
                "it is in MIG mode with %d devices; restart the agent with --gpus all to offer them"
                    .formatted(parts)));
  }

  /** Empty if the driver does not name one model for those of these GPUs that it lists. */
  public Optional<String> model(List<String> ids) {
    List<String> named = listed(ids).stream().map(GpuDevice::model).distinct().toList();
    return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
  }

  /** The memory of the smallest of these GPUs; empty if none reports any. */
  public Optional<Long> memoryMib(List<String> ids) {
    return listed(ids).stream()
        .flatMap(each -> Optional.ofNullable(each.figures().totalMib()).stream())
        .min(Long::compare);
  }

  /** Whether one of these GPUs has no memory of its own, but uses that of the machine. */
  public boolean hasUnifiedMemory(List<String> ids) {
    return listed(ids).stream()
        .anyMatch(each -> each.kind() != Kind.PART && each.figures().totalMib() == null);
  }

  List<GpuDevice> listed(List<String> ids) {
    return ids.stream().flatMap(id -> find(id).stream()).toList();
  }

  /**
   * Returns the name of a GPU for {@code CUDA_VISIBLE_DEVICES}. Programs such as vLLM accept only
   * indexes. But CUDA may count differently than {@code nvidia-smi} if a GPU is dead or in MIG
   * mode, and an index could then lead to the GPU of another task.
   */
  public String cudaName(String id) {
    boolean countsAlike =
        isComplete()
            && devices.stream()
                .noneMatch(each ->
                    each.kind() == Kind.SPLIT
                        || each.fault().filter(GpuFault::isFatal).isPresent());
    return find(id)
        .map(gpu -> gpu.kind() == Kind.PART ? gpu.uuid() : countsAlike ? gpu.index() : id)
        .orElse(id);
  }
}
