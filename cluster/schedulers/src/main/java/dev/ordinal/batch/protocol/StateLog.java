package dev.ordinal.batch.protocol;

import com.google.protobuf.Message;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Limits;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.proto.scheduler.v1.Use;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the last form of each instance and job, in the order of their changes. So the changes after
 * any cursor are found without a look at the others, and a snapshot is the same as all changes.
 */
final class StateLog {
  /** A part of a state ends after this many bytes in binary form. */
  private static final int PART_BYTES = 512 << 10;

  /** A cursor that has missed more removals gets a snapshot. */
  private static final int REMOVALS_MAX = 100_000;

  private static final Pattern CURSOR = Pattern.compile("([^.]+)\\.(\\d{1,18})\\.(\\d{1,18})");

  private final String name;
  private final Map<Subject, Entry> entries = new HashMap<>();
  private final NavigableMap<Long, Entry> bySequence = new TreeMap<>();
  private final SequencedSet<Subject> removed = new LinkedHashSet<>();
  private long lastSequence;
  private long version;
  private long forgottenThrough;

  enum Kind {
    JOB,
    INSTANCE,
    LIMITS,
    JOB_USE,
    INSTANCE_USE
  }

  /** Names what an entry is about. */
  record Subject(Kind kind, String id) {
    static final Subject LIMITS = new Subject(Kind.LIMITS, "");

    static Subject job(String id) {
      return new Subject(Kind.JOB, id);
    }

    static Subject instance(String id) {
      return new Subject(Kind.INSTANCE, id);
    }
  }

  private record Entry(Subject subject, @Nullable Message value, long sequence, long order) {}

  /**
   * A cursor says what a scheduler has read.
   *
   * @param snapshotAt the last sequence when its snapshot began; it needs no earlier removal
   */
  private record Cursor(long readThrough, long snapshotAt) {}

  /** The {@code name} tells its cursors from those of other logs. */
  StateLog(String name) {
    this.name = name;
  }

  /** Records a form that was found at this order ID, unless it is known. Null is a removal. */
  void put(Subject subject, @Nullable Message value, long order) {
    Entry before = entries.get(subject);
    if (!Objects.equals(before == null ? null : before.value, value)) {
      append(subject, value, order);
    }
  }

  /** Counts a known subject as changed, so that the scheduler plans again. */
  void repeat(Subject subject, long order) {
    Optional.ofNullable(entries.get(subject)).ifPresent(last -> append(subject, last.value, order));
  }

  private void append(Subject subject, @Nullable Message value, long order) {
    Optional.ofNullable(entries.get(subject)).ifPresent(this::forget);
    Entry entry = new Entry(subject, value, ++lastSequence, order);
    version += subject.kind == Kind.JOB_USE || subject.kind == Kind.INSTANCE_USE ? 0 : 1;
    entries.put(subject, entry);
    bySequence.put(entry.sequence, entry);
    if (value == null && removed.add(subject) && removed.size() > REMOVALS_MAX) {
      Entry oldest = Objects.requireNonNull(entries.get(removed.getFirst()));
      forgottenThrough = oldest.sequence;
      forget(oldest);
    }
  }

  /** Returns a number that grows with each change, except those of use. */
  long version() {
    return version;
  }

  private void forget(Entry entry) {
    entries.remove(entry.subject);
    bySequence.remove(entry.sequence);
    removed.remove(entry.subject);
  }

  /** Returns whether the subject exists, and has not changed after this order ID. */
  boolean isUnchangedSince(Subject subject, long order) {
    Entry entry = entries.get(subject);
    return entry != null && entry.value != null && entry.order <= order;
  }

  /** Returns the next part after a cursor. The cursor stays the same if nothing has changed. */
  State.Builder after(String text) {
    Optional<Cursor> known = parse(text);
    Cursor cursor = known.orElse(new Cursor(0, lastSequence));
    State.Builder state = State.newBuilder().setSnapshot(known.isEmpty());
    Iterator<Entry> rest = bySequence.tailMap(cursor.readThrough, false).values().iterator();
    long readThrough = cursor.readThrough;
    for (int bytes = 0; rest.hasNext() && bytes < PART_BYTES; ) {
      Entry entry = rest.next();
      readThrough = entry.sequence;
      if (entry.value != null || entry.sequence > cursor.snapshotAt) {
        add(state, entry);
        bytes += entry.value == null ? entry.subject.id.length() : entry.value.getSerializedSize();
      }
    }
    return state
        .setMore(rest.hasNext())
        .setCursor(name + "." + readThrough + "." + cursor.snapshotAt);
  }

  private Optional<Cursor> parse(String text) {
    return Optional.of(CURSOR.matcher(text))
        .filter(parts -> parts.matches() && parts.group(1).equals(name))
        .map(parts -> new Cursor(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))))
        .filter(cursor ->
            cursor.readThrough <= lastSequence
                && Math.max(cursor.readThrough, cursor.snapshotAt) >= forgottenThrough);
  }

  private static void add(State.Builder state, Entry entry) {
    if (entry.value instanceof Job job) {
      state.addJobs(job);
    } else if (entry.value instanceof Instance instance) {
      state.addInstances(instance);
    } else if (entry.value instanceof Limits limits) {
      state.setLimits(limits);
    } else if (entry.subject.kind == Kind.JOB_USE) {
      state.addJobUse(use(entry));
    } else if (entry.subject.kind == Kind.INSTANCE_USE) {
      state.addInstanceUse(use(entry));
    } else if (entry.subject.kind == Kind.JOB) {
      state.addRemovedJobs(entry.subject.id);
    } else {
      state.addRemovedInstances(entry.subject.id);
    }
  }

  private static Use use(Entry entry) {
    return entry.value instanceof Use known
        ? known
        : Use.newBuilder().setId(entry.subject.id).build();
  }
}
