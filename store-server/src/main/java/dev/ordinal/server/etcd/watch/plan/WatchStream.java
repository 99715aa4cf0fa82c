package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one stream. Replies must be sent in the order in which they are returned.
 *
 * @param <E> the type of an encoded event
 */
public final class WatchStream<E> {
  private final WatchSet<E> set;
  private final WatchAdmission admission;
  private final Runnable onDue;
  private final Map<Long, Watch<E>> watches = new LinkedHashMap<>();

  /** The watches that are owed events, served round-robin. */
  private final SequencedSet<Watch<E>> due = new LinkedHashSet<>();

  /** The idle watches that are owed their periodic progress. */
  private final SequencedSet<Watch<E>> quiet = new LinkedHashSet<>();

  private long nextId;
  private boolean progressWanted;

  WatchStream(WatchSet<E> set, WatchAdmission admission, Runnable onDue) {
    this.admission = admission;
    this.set = set;
    this.onDue = onDue;
  }

  /** False between the fragments of a revision, which no other reply may interrupt. */
  public boolean takesCommands() {
    return due.isEmpty() || !due.getFirst().isSplit();
  }

  /** Executes {@code command} at the revision of the set, and returns its immediate replies. */
  public List<WatchReply<E>> execute(WatchCommand command) {
    return switch (command) {
      case WatchCommand.CreateWatch create -> create(create);
      case WatchCommand.RefuseWatch(String reason) -> refuse(reason);
      case WatchCommand.CancelWatch(long id) ->
          remove(id) ? List.of(new WatchReply.WatchCanceled<>(id, set.revision())) : List.of();
      case WatchCommand.RequestProgress() -> {
        progressWanted = true;
        WatchReply<E> progress = due.isEmpty() ? progress() : null;
        yield progress == null ? List.of() : List.of(progress);
      }
    };
  }

  private List<WatchReply<E>> refuse(String reason) {
    return List.of(new WatchReply.WatchRefused<>(reason, set.revision()));
  }

  private List<WatchReply<E>> create(WatchCommand.CreateWatch asked) {
    KeyRange range = asked.filter().range();
    if (Objects.equals(range.start(), range.end())) {
      return refuse("mvcc: watcher range is empty");
    }
    if (asked.id() != 0 && watches.containsKey(asked.id())) {
      return refuse("mvcc: duplicate watch ID provided on the WatchStream");
    }
    if (set.size() >= WatchSet.WATCHES_MAX) {
      return refuse(
          "this replica has %d watches, its limit: cancel some, or use another replica"
              .formatted(set.size()));
    }
    long id = asked.id() != 0 ? asked.id() : freeId();
    String refusal = admission.admit(id, range);
    if (refusal != null) {
      return refuse(refusal);
    }
    nextId += asked.id() == 0 ? 1 : 0;
    long start = asked.startRevision();
    WatchReply<E> created = new WatchReply.WatchCreated<>(id, set.revision());
    long oldest = set.history().oldestRevision();
    if (start != 0 && start < oldest) {
      admission.release(id);
      return List.of(created, new WatchReply.WatchCompacted<>(id, oldest, ""));
    }
    Watch<E> watch = new Watch<>(id, asked, this, set.history().compactedRevision());
    watches.put(id, watch);
    set.register(watch);
    if (start != 0) {
      owe(watch, start, set.revision());
    }
    return List.of(created);
  }

  private long freeId() {
    while (watches.containsKey(nextId)) {
      nextId++;
    }
    return nextId;
  }

  private boolean remove(long id) {
    Watch<E> watch = watches.remove(id);
    if (watch != null) {
      due.remove(watch);
      quiet.remove(watch);
      set.unregister(watch);
      admission.release(id);
    }
    return watch != null;
  }

  void owe(Watch<E> watch, long from, long through) {
    boolean wasDue = watch.isDue();
    watch.owe(from, through);
    if (!wasDue && watch.isDue()) {
      due.add(watch);
      if (due.size() == 1) {
        onDue.run();
      }
    }
  }

  /** Ends a period. The watches that ask for it, and got no event during it, are owed progress. */
  public void endPeriod() {
    watches.values().stream().filter(Watch::endPeriod).forEach(quiet::add);
    if (!quiet.isEmpty()) {
      onDue.run();
    }
  }

  /** Whether {@link #next} has work. */
  public boolean isDue() {
    return !due.isEmpty() || !quiet.isEmpty() || progressWanted;
  }

  /** Does a bounded step of the work that is due. Returns its reply, or null if it gave none. */
  public @Nullable WatchReply<E> next() {
    if (!quiet.isEmpty() && takesCommands()) {
      Watch<E> watch = quiet.removeFirst();
      return watch.isDue() || !watch.hasStarted(set.revision()) ? null : progressOf(watch.id());
    }
    if (!due.isEmpty()) {
      return events(due.removeFirst());
    }
    return progressWanted ? progress() : null;
  }

  private @Nullable WatchReply<E> events(Watch<E> watch) {
    WatchReply<E> reply;
    try {
      reply = watch.next(set.history(), set.revision());
    } catch (NotRetained gone) {
      reply = new WatchReply.WatchCompacted<>(watch.id(), set.history().oldestRevision(), "");
    }
    if (reply instanceof WatchReply.WatchCompacted<E>) {
      remove(watch.id());
    } else if (watch.isSplit()) {
      due.addFirst(watch);
    } else if (watch.isDue()) {
      due.addLast(watch);
    }
    return reply;
  }

  /** Only while no watch is due, so that progress never overtakes an event. */
  private @Nullable WatchReply<E> progress() {
    progressWanted = false;
    return !watches.isEmpty()
            && watches.values().stream().allMatch(it -> it.hasStarted(set.revision()))
        ? progressOf(WatchReply.NO_WATCH)
        : null;
  }

  private WatchReply<E> progressOf(long id) {
    return new WatchReply.WatchEvents<>(id, set.revision(), List.of(), false);
  }

  /** The oldest revision that it still has to read; {@link Long#MAX_VALUE} if none. */
  public long oldestDue() {
    return due.stream().mapToLong(Watch::dueFrom).min().orElse(Long.MAX_VALUE);
  }

  /** Removes all watches. */
  public void close() {
    List.copyOf(watches.keySet()).forEach(this::remove);
    progressWanted = false;
  }
}
