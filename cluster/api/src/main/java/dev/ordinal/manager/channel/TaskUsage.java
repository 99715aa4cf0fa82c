package dev.ordinal.manager.channel;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the containers of a task really use. A channel carries one message for each task. It is
 * never stored.
 *
 * @param task its ID
 * @param cpu units, 1,024 a core; the mean of about ten seconds
 * @param restarts how often its present agent has restarted its containers
 * @param gpu null: it has no GPU, or their use is unknown
 */
public record TaskUsage(
    String task, long cpu, long memoryBytes, int restarts, @Nullable OfGpus gpu) {
  /** The kind of channel, at managers and agents. An agent answers for all its tasks. */
  public static final String KIND = "usage";

  /** This many IDs fit into one request. */
  public static final int TASKS_MAX = 1_000;

  /** How long a manager waits for its agents. */
  public static final Duration PATIENCE = Duration.ofSeconds(3);

  /**
   * The busy thousandths of a task's GPUs, and their memory in MiB.
   *
   * @param lacksLoad true: the driver reports only memory, and {@code milli} is too low
   */
  public record OfGpus(
      long milli,
      long memory,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean lacksLoad) {
    /** Takes null for an unknown load. */
    public static OfGpus of(@Nullable Long milli, long memory) {
      return milli == null ? new OfGpus(0, memory, true) : new OfGpus(milli, memory, null);
    }

    public Optional<Long> knownMilli() {
      return Optional.of(milli).filter(_ -> lacksLoad == null);
    }

    public OfGpus plus(OfGpus other) {
      return new OfGpus(
          milli + other.milli,
          memory + other.memory,
          lacksLoad == null ? other.lacksLoad : lacksLoad);
    }
  }

  /** The message in which an agent tells its manager about all tasks, unasked. */
  public record Samples(List<TaskUsage> tasks) {
    public static final String TYPE = "OrdinalUsage";

    /** The time between two messages. An agent without measured tasks sends none. */
    public static final Duration PAUSE = Duration.ofSeconds(10);

    /** Whoever has held a sample for longer treats it as missing. */
    public static final Duration AGE_MAX = PAUSE.multipliedBy(3);

    public Samples {
      tasks = List.copyOf(tasks);
    }
  }

  /** Asks a manager about the tasks with these IDs. */
  public record Query(String cluster, List<String> tasks) {
    public Query {
      Objects.requireNonNull(cluster, "cluster");
      tasks = List.copyOf(tasks);
    }
  }

  /** Returns the answers by task ID. A task that nobody could measure has none. */
  public static Map<String, TaskUsage> ask(ManagerChannels managers, Query query)
      throws ChannelException, InterruptedException {
    try (MessageChannel channel = managers.open(KIND, query)) {
      return read(channel, Set.copyOf(query.tasks())::contains);
    }
  }

  /** Reads until the channel ends or stays silent, and keeps only the {@code wanted} tasks. */
  public static Map<String, TaskUsage> read(MessageChannel channel, Predicate<String> wanted)
      throws ChannelException, InterruptedException {
    Map<String, TaskUsage> found = new HashMap<>();
    while (channel.await(PATIENCE.multipliedBy(2))) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      Optional<byte[]> message = channel.receive();
      if (message.isEmpty()) {
        break;
      }
      TaskUsage usage = JsonMapper.shared().readValue(message.get(), TaskUsage.class);
      if (wanted.test(usage.task)) {
        found.put(usage.task, usage);
      }
    }
    return found;
  }

  public void sendTo(MessageChannel channel) throws ChannelException, InterruptedException {
    channel.send(JsonMapper.shared().writeValueAsBytes(this));
  }

  /** Rounded up. */
  public long memoryMebibytes() {
    return Math.ceilDiv(memoryBytes, 1L << 20);
  }
}
