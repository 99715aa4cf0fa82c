package dev.ordinal.chaos.container;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallbackTemplate;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.model.MemoryStatsConfig;
import com.github.dockerjava.api.model.Statistics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;

/** The processor time and the memory that the engine grants one container. */
public final class ContainerLimits {
  private static final long CPU_PERIOD_MICROS = 100_000;

  /** The engine accepts no lower limit. */
  private static final long MEMORY_BYTES_MIN = 6 << 20;

  /**
   * The kernel hands out memory in batches of this size. With less capacity, it refuses the next.
   */
  private static final long STEP_BYTES = 256 << 10;

  /** After this many refused limits, the used memory is read again. */
  private static final int STEPS_MAX = 32;

  /**
   * With no swap at all, cgroup v1 counts each refusal against memory and swap together. The engine
   * does not report that count.
   */
  private static final long SWAP_BYTES = 1 << 20;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final DockerClient engine = DockerClientFactory.instance().client();
  private final String id;

  /** The limits of the container with this ID. */
  public ContainerLimits(String id) {
    this.id = id;
  }

  /** Of one processor; 0 for no limit. */
  void limitCpu(int percent) {
    long quota = percent == 0 ? -1 : CPU_PERIOD_MICROS / 100 * percent;
    engine.updateContainerCmd(id).withCpuPeriod(CPU_PERIOD_MICROS).withCpuQuota(quota).exec();
  }

  /** How often the container has had to wait for a processor because of its limit. */
  long throttled() {
    var cpu = Objects.requireNonNull(statistics().getCpuStats());
    var throttling = Objects.requireNonNull(cpu.getThrottlingData());
    return Objects.requireNonNullElse(throttling.getThrottledPeriods(), 0L);
  }

  void limitMemory(long bytes) {
    engine.updateContainerCmd(id).withMemory(bytes).withMemorySwap(bytes + SWAP_BYTES).exec();
  }

  /**
   * Lowers the memory limit to what the container uses, and waits until the kernel has refused it
   * more or has ended its process. The limit follows a container that shrinks, and never rises.
   * With cgroup v2 the first limit ends the process, because the kernel's own memory counts too.
   */
  public void exhaustMemory() {
    long pid = pid();
    if (pid == 0) {
      throw new IllegalStateException(
          "cannot exhaust the memory of container %.12s: it does not run".formatted(id));
    }
    MemoryStatsConfig before = memory();
    tighten(before);
    await("container %.12s to reach its memory limit".formatted(id))
        .atMost(PATIENCE)
        .until(() -> {
          MemoryStatsConfig now = memory();
          boolean reached = refusals(now) > refusals(before) || pid() != pid;
          if (!reached) {
            tighten(now);
          }
          return reached;
        });
  }

  /** 0 if no process runs, also while the engine waits to restart it. */
  private long pid() {
    var state = engine.inspectContainerCmd(id).exec().getState();
    return Objects.requireNonNullElse(state.getPidLong(), 0L);
  }

  /** With cgroup v1, the engine accepts no limit below the memory that cannot be freed. */
  private void tighten(MemoryStatsConfig memory) {
    long lowest = Math.max(used(memory), MEMORY_BYTES_MIN);
    long present = Objects.requireNonNullElse(memory.getLimit(), 0L);
    long end = Math.min(present, lowest + STEPS_MAX * STEP_BYTES);
    boolean accepted = false;
    for (long limit = lowest; !accepted && limit < end; limit += STEP_BYTES) {
      try {
        limitMemory(limit);
        accepted = true;
      } catch (InternalServerErrorException inUse) {
        // A little more, then.
      }
    }
  }

  /** Without the file cache, which the kernel can free; 0 if the container has just ended. */
  private static long used(MemoryStatsConfig memory) {
    var parts = memory.getStats();
    return parts == null
        ? 0
        : Objects.requireNonNull(parts.getActiveAnon())
            + Objects.requireNonNull(parts.getInactiveAnon());
  }

  private static long refusals(MemoryStatsConfig memory) {
    return Objects.requireNonNullElse(memory.getFailcnt(), 0L);
  }

  private MemoryStatsConfig memory() {
    return Objects.requireNonNull(statistics().getMemoryStats());
  }

  private Statistics statistics() {
    try (Latest answer = engine.statsCmd(id).withNoStream(true).exec(new Latest())) {
      return Objects.requireNonNull(answer.awaitCompletion().statistics);
    } catch (IOException e) {
      throw new UncheckedIOException("the engine has no figures of container " + id, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading figures of container " + id, e);
    }
  }

  private static final class Latest extends ResultCallbackTemplate<Latest, Statistics> {
    private volatile @Nullable Statistics statistics;

    @Override
    public void onNext(Statistics next) {
      statistics = next;
    }
  }
}
