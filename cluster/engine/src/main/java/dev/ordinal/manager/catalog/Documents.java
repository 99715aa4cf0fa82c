package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts between records and rows with JSON. A mirror keeps an unchanged row as the same object,
 * so most records are parsed once and kept as long as their row. Tasks are too many for that, so
 * their cache is bounded.
 */
@Internal
public final class Documents {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  /** A cached task takes about 3 KiB, so the cache takes at most a fifth of the heap. */
  private static final int HEAP_BYTES_A_TASK = 16 << 10;

  private static final int TASKS_MIN = 1 << 10;
  private static final int TASKS_MAX = 1 << 17;

  /** The tasks of a group share a few equal values. */
  private static final int PLACED_MAX = 1 << 14;

  private static final int CLUSTERS_MAX = 1 << 10;
  private static final int WRITTEN_MAX = 1 << 10;
  private static final int WRITTEN_BYTES_MAX = 2 << 10;

  private final Cache<Row, Object> read =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
  private final ParsedValues<Placed> placed = new ParsedValues<>(PLACED_MAX);
  private final ParsedValues<Task> tasks =
      new ParsedValues<>(
          Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_A_TASK, TASKS_MIN, TASKS_MAX));

  /** No deletion frees these, and a search of the archive must not displace the live tasks. */
  private final ParsedValues<Task> archivedTasks = new ParsedValues<>(TASKS_MIN);

  /** Holds the small records that this program has written last, by the hash of their keys. */
  private final ParsedValues<Record> written = new ParsedValues<>(WRITTEN_MAX);

  private final UnreadableRows unreadable = new UnreadableRows();

  private final Cache<List<Object>, Object> ofClusters =
      Caffeine.newBuilder().maximumSize(CLUSTERS_MAX).executor(Runnable::run).build();

  /** Holds what readers have derived from instances and tasks, by the type of the result. */
  private final Map<Class<?>, Cache<Record, Object>> derived = new ConcurrentHashMap<>();

  /**
   * Returns what {@code derive} computes for an instance or task, and keeps it until that changes.
   */
  public <T> T derived(Record state, Class<T> type, Supplier<T> derive) {
    return type.cast(
        derived
            .computeIfAbsent(
                type, _ -> Caffeine.newBuilder().weakKeys().executor(Runnable::run).build())
            .get(state, _ -> derive.get()));
  }

  /** Returns the object of this type that the readers of a cluster share. It may be forgotten. */
  public <T> T ofCluster(String cluster, Class<T> type, Supplier<T> create) {
    return type.cast(ofClusters.get(List.of(cluster, type), _ -> create.get()));
  }

  public UnreadableRows unreadable() {
    return unreadable;
  }

  private final InstantSource clock;
  private final @Nullable ArchiveReader archive;

  Documents() {
    this(InstantSource.system(), null);
  }

  Documents(InstantSource clock, @Nullable ArchiveReader archive) {
    this.clock = clock;
    this.archive = archive;
  }

  /** Returns the archive of the store that the rows come from, if they come from one. */
  Optional<ArchiveReader> archive() {
    return Optional.ofNullable(archive);
  }

  /** The time for the records that are written now. */
  public Moment now() {
    return new Moment(clock.millis());
  }

  public static Value write(Object document) {
    return Value.of(MAPPER.writeValueAsBytes(document));
  }

  /** Also caches the task, so that its row need not be parsed when it arrives. */
  public Value write(Key key, Task task) {
    Value value = write(task);
    tasks.put(key.hashCode(), value, task);
    return value;
  }

  /** The same for another record. It must be immutable, and equal to its parsed form. */
  public Value writeCached(Key key, Record document) {
    Value value = write(document);
    if (value.size() <= WRITTEN_BYTES_MAX) {
      written.put(key.hashCode(), value, document);
    }
    return value;
  }

  /** Frees the task of a deleted row, so that the cache follows the live work. */
  void forget(Key key) {
    tasks.remove(key.hashCode());
  }

  <T> T read(Row row, Class<T> type) {
    Value value = row.value();
    if (type == Task.class) {
      return type.cast(task(row));
    } else if (type == Placed.class) {
      return type.cast(placed.get(value.hashCode(), value, any -> parse(any, Placed.class)));
    }
    Object known = read.get(row, _ -> writtenOrParsed(row, type));
    // Another reader may have taken the row for another type.
    return type.isInstance(known) ? type.cast(known) : whole(value, type);
  }

  private <T> T writtenOrParsed(Row row, Class<T> type) {
    Record own = written.find(row.key().hashCode(), row.value());
    return type.isInstance(own) ? type.cast(own) : whole(row.value(), type);
  }

  private Task task(Row row) {
    int hash = row.key().hashCode();
    Task known = tasks.find(hash, row.value());
    if (known != null) {
      return known;
    }
    boolean hasLeft = archive != null && archive.isOutsideMirror(row.key());
    return (hasLeft ? archivedTasks : tasks).get(hash, row.value(), any -> whole(any, Task.class));
  }

  /** Empty if the row is unreadable, which is logged once. */
  public <T> Optional<T> tryRead(Row row, Class<T> type) {
    return unreadable.tolerating(row.key()::text, () -> Optional.of(read(row, type)));
  }

  /**
   * The same for a type that has only some of the row's fields. The cache stays free for the whole
   * record.
   */
  public <T> Optional<T> tryReadPart(Row row, Class<T> type) {
    return unreadable.tolerating(row.key()::text, () -> Optional.of(whole(row.value(), type)));
  }

  <T> Versioned<T> versioned(Row row, Class<T> type) {
    return new Versioned<>(read(row, type), row.modifiedAt().value());
  }

  /** Throws {@link UnreadableRowException} if the row is unreadable, which is logged once. */
  <T> Versioned<T> require(Row row, Class<T> type) {
    return unreadable.naming(row.key()::text, () -> versioned(row, type));
  }

  /** Leaves out the unreadable rows, and logs each once. */
  public <T> Stream<Versioned<T>> readable(Stream<Row> rows, Class<T> type) {
    return rows.map(
            row -> unreadable.tolerating(row.key()::text, () -> Optional.of(versioned(row, type))))
        .mapMulti(Optional::ifPresent);
  }

  /** Empty if the row is not a task. Such a row must not keep the others from being indexed. */
  Optional<TaskHead> head(Row row) {
    if (!(row.content() instanceof Value value)) {
      return Optional.empty();
    }
    Task known = tasks.find(row.key().hashCode(), value);
    if (known != null) {
      tasks.put(row.key().hashCode(), value, known); // Drops the writer's copy of the bytes.
      return Optional.of(TaskHead.of(known));
    }
    try {
      return Optional.ofNullable(parse(value, TaskHead.class)).filter(head -> head.group() != null);
    } catch (JacksonException malformed) {
      return Optional.empty();
    }
  }

  private static <T> T whole(Value value, Class<T> type) {
    return RequiredFields.checked(parse(value, type));
  }

  private static <T> T parse(Value value, Class<T> type) {
    return MAPPER.readValue(value.toBytes(), type);
  }
}
