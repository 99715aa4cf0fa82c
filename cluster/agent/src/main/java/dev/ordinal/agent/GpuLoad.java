package dev.ordinal.agent;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.TaskUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Knows how busy the GPUs of this machine are. One query serves all tasks. Thread-safe. */
final class GpuLoad {
  private static final String FIELDS = "index,uuid,utilization.gpu,memory.used";

  /**
   * Words replace a number that a GPU does not report, as the memory that it shares with the CPU.
   */
  private static final Pattern LINE =
      Pattern.compile("(?m)^\\s*\\d+,\\s*(\\S+),\\s*(\\d{1,3}) %,\\s*(?:(\\d{1,9}) MiB)?");

  private static final long MILLI_A_PERCENT = 10;

  /** Holds the IDs of the GPUs of all tasks, once for each task. */
  private final Multiset<String> taken = ConcurrentHashMultiset.create();

  private volatile Map<String, TaskUsage.OfGpus> byId = Map.of();

  void take(List<String> ids) {
    taken.addAll(ids);
  }

  synchronized void release(List<String> ids) {
    ids.forEach(taken::remove);
    byId = Map.copyOf(Maps.filterKeys(byId, id -> !ids.contains(id)));
  }

  /** Asks the driver regularly while a task has a GPU, until it is interrupted. */
  void run(Host host) throws InterruptedException {
    while (true) {
      host.sleep(TaskUsage.Samples.PAUSE);
      note(taken.isEmpty() ? "" : GpuInventory.query(FIELDS));
    }
  }

  synchronized void note(String answer) {
    Map<String, TaskUsage.OfGpus> byUuid = new HashMap<>();
    LINE.matcher(answer)
        .results()
        .forEach(line ->
            byUuid.put(
                line.group(1),
                new TaskUsage.OfGpus(
                    Long.parseLong(line.group(2)) * MILLI_A_PERCENT,
                    line.group(3) == null ? 0 : Long.parseLong(line.group(3)))));
    GpuInventory inventory = GpuInventory.parse(answer);
    Map<String, TaskUsage.OfGpus> found = new HashMap<>();
    for (String id : taken.elementSet()) {
      inventory
          .find(id)
          .map(device -> byUuid.get(device.uuid()))
          .ifPresent(use -> found.put(id, use));
    }
    byId = found;
  }

  /** Adds up these GPUs. The driver reports whole devices, so that of a shared one is unknown. */
  Optional<TaskUsage.OfGpus> of(List<String> ids) {
    Map<String, TaskUsage.OfGpus> known = byId;
    return ids.stream().allMatch(id -> known.containsKey(id) && taken.count(id) == 1)
        ? ids.stream().map(known::get).reduce(TaskUsage.OfGpus::plus)
        : Optional.empty();
  }
}
