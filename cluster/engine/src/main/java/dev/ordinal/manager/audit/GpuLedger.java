package dev.ordinal.manager.audit;

import com.google.common.hash.Hashing;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.scheduler.chain.Gpu;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one instance's GPUs. A task without the IDs of its GPUs is not judged: no manager
 * sends it to an agent.
 */
final class GpuLedger {
  /** A key ends with a name-based UUID, whose last digits are those of the name's MD5 hash. */
  private static final int DIGITS = 12;

  private final String machine;

  /** By the last digits of their keys, without idle counters. */
  private final SortedMap<String, Content> rows = new TreeMap<>();

  GpuLedger(String machine) {
    this.machine = machine;
  }

  /** Null: the row is deleted. */
  void row(String hash, @Nullable Content content) {
    rows.compute(tail(hash), (_, _) -> counter(0).equals(content) ? null : content);
  }

  private static Counter counter(long usedMilli) {
    return new Counter(Gpu.WHOLE - usedMilli, 0, Gpu.WHOLE);
  }

  private static String tail(String hash) {
    return hash.substring(Math.max(0, hash.length() - DIGITS));
  }

  @SuppressWarnings("deprecation") // The format of the keys prescribes MD5.
  private static String digits(String gpu) {
    return tail(Hashing.md5().hashString(gpu, StandardCharsets.UTF_8).toString());
  }

  /** No GPU is overbooked, and each row says what the tasks have, which are given by ID. */
  void check(SortedMap<String, Demand> demands, Findings found) {
    SortedMap<String, SortedMap<String, Long>> users = new TreeMap<>();
    SortedMap<String, Content> unexplained = new TreeMap<>(rows);
    demands.forEach((task, demand) -> {
      long milli = demand.sharesGpu() ? demand.gpuMilli() : Gpu.WHOLE;
      demand
          .gpus()
          .forEach(gpu -> users.computeIfAbsent(gpu, _ -> new TreeMap<>()).put(task, milli));
      if (demand.gpus().isEmpty() && demand.gpuMilli() > 0) {
        unexplained.values().removeIf(Value.of(task)::equals);
      }
    });
    users.forEach((gpu, tasks) -> {
      long used = tasks.values().stream().mapToLong(Long::longValue).sum();
      boolean isWhole = tasks.size() == 1 && used == Gpu.WHOLE;
      Content row = unexplained.remove(digits(gpu));
      if (used > Gpu.WHOLE
          || !Objects.equals(row, isWhole ? Value.of(tasks.firstKey()) : counter(used))) {
        found.add(
            RuleViolation.Kind.GPU,
            "%s gave these thousandths of GPU %s: %s; its row is %s",
            machine,
            gpu,
            tasks,
            String.valueOf(row));
      }
    });
    if (!unexplained.isEmpty()) {
      found.add(
          RuleViolation.Kind.GPU,
          "%s has rows of GPUs that no task uses: %s",
          machine,
          unexplained);
    }
  }

  /** A new task gets as many GPUs as it needs. They exist, and are of a model that it allows. */
  void checkStart(String task, Demand demand, ContainerInstance instance, Findings found) {
    if (demand.gpus().isEmpty()) {
      return;
    }
    String model =
        instance.attributes().stream()
            .filter(each -> each.name().equals(Gpu.MODEL))
            .map(Attribute::value)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("");
    if (demand.gpus().size() != Math.ceilDiv(demand.gpuMilli(), Gpu.WHOLE)
        || !instance.gpuIds().containsAll(demand.gpus())
        || !demand.gpuModels().stream().allMatch(allowed -> allowed.contains(model))) {
      found.add(
          RuleViolation.Kind.GPU,
          "%s has the GPUs %s of model '%s', and started %s with %s",
          machine,
          instance.gpuIds(),
          model,
          task,
          demand);
    }
  }
}
