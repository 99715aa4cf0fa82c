package dev.ordinal.server.etcd.watch;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.rpc.Code;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.watch.plan.WatchStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The thread that serves all watch streams. A round visits only the streams that have work. */
final class WatchLoop implements AutoCloseable {
  /** The interval of progress for idle watches that ask for it. */
  private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(5);

  /** How often garbage collection is told what slow watches still need. */
  private static final long RELEASE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * After a round, the thread pauses this long for each message that it sent. Under load, events
   * then share messages, which cost far more than events do. A request ends the pause.
   */
  private static final long PAUSE_PER_MESSAGE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

  private final StoreApi store;
  private final long messageBytesMax;
  private final WatchFigures figures;
  private final Queue<WatchCall> signalled = new ConcurrentLinkedQueue<>();
  private final Map<WatchCall, WatchStream<Event>> streams = new HashMap<>();

  /** The calls that have work, or wait for their clients. */
  private final Set<WatchCall> active = new LinkedHashSet<>();

  private final Thread thread;
  private volatile boolean woken;
  private volatile boolean closed;

  /** Set once the thread serves no call any more. */
  private volatile boolean finished;

  /** Null while there is no stream, so that commits pay nothing for this service. */
  private @Nullable FollowedJournal journal;

  private long periodNanos = System.nanoTime();
  private long releasedNanos = System.nanoTime();

  WatchLoop(StoreApi store, long messageBytesMax, WatchFigures figures) {
    this.messageBytesMax = messageBytesMax;
    this.store = store;
    this.figures = figures;
    this.thread = Thread.ofPlatform().name("etcd-watch").daemon().start(this::run);
  }

  /** Gives {@code call} a turn at once. Thread-safe. */
  void signal(WatchCall call) {
    signalled.add(call);
    if (finished && signalled.remove(call)) {
      call.fail(stopped());
    }
    woken = true;
    LockSupport.unpark(thread);
  }

  /** Starts a round after the present pause. Thread-safe, and cheap while the thread is awake. */
  void wake() {
    if (!woken) {
      woken = true;
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    while (!closed) {
      woken = false;
      long before = figures.messages();
      if (guardedRound()) {
        continue;
      }
      pause(Math.min((figures.messages() - before) * PAUSE_PER_MESSAGE_NANOS, PAUSE_NANOS_MAX));
      if (!woken && !closed) {
        LockSupport.parkNanos(this, RELEASE_NANOS);
      }
    }
    failAll(stopped());
    finished = true;
    signalled.forEach(call -> call.fail(stopped()));
  }

  /** Clients resume their watches on another replica after this code. */
  private static EtcdFailure stopped() {
    return EtcdFailure.own(Code.UNAVAILABLE, "this replica is stopping");
  }

  private void pause(long nanos) {
    long until = System.nanoTime() + nanos;
    for (long left = nanos; left > 0 && signalled.isEmpty(); left = until - System.nanoTime()) {
      LockSupport.parkNanos(this, left);
    }
  }

  private boolean guardedRound() {
    try {
      return round();
    } catch (RuntimeException e) {
      failAll(e);
      return false;
    }
  }

  /** Returns whether work is left that needs no waiting. */
  private boolean round() {
    for (WatchCall call = signalled.poll(); call != null; call = signalled.poll()) {
      activate(call);
    }
    FollowedJournal followed = journal;
    if (followed == null) {
      return false;
    }
    boolean more = followed.poll();
    runTimers(followed);
    int blocked = 0;
    for (Iterator<WatchCall> calls = active.iterator(); calls.hasNext(); ) {
      switch (serve(calls.next(), followed.watches().revision())) {
        case IDLE, GONE -> calls.remove();
        case BLOCKED -> blocked++;
        case MORE -> more = true;
      }
    }
    figures.set(streams.size(), followed.watches().size(), blocked);
    if (streams.isEmpty()) {
      stopFollowing();
    }
    return more;
  }

  private void activate(WatchCall call) {
    if (journal == null) {
      journal = new FollowedJournal(store, messageBytesMax, this::wake);
    }
    if (!streams.containsKey(call)) {
      streams.put(call, journal.watches().open(call.admission(), () -> active.add(call)));
    }
    active.add(call);
  }

  private WatchCall.Next serve(WatchCall call, long revision) {
    WatchStream<Event> stream = Objects.requireNonNull(streams.get(call));
    WatchCall.Next next = WatchCall.Next.GONE;
    try {
      next = call.serve(stream, revision);
    } catch (RuntimeException e) {
      call.fail(e);
    }
    if (next == WatchCall.Next.GONE) {
      stream.close();
      streams.remove(call);
    }
    return next;
  }

  private void runTimers(FollowedJournal followed) {
    long now = System.nanoTime();
    if (now - periodNanos >= PROGRESS_PERIOD.toNanos()) {
      periodNanos = now;
      streams.values().forEach(WatchStream::endPeriod);
    }
    if (now - releasedNanos >= RELEASE_NANOS) {
      releasedNanos = now;
      followed.release(
          streams.values().stream().mapToLong(WatchStream::oldestDue).min().orElse(Long.MAX_VALUE));
    }
  }

  /** Drops the streams and their watch set untouched, because they may be what has thrown. */
  private void failAll(RuntimeException failure) {
    streams.keySet().forEach(call -> call.abandon(failure));
    streams.clear();
    active.clear();
    figures.set(0, 0, 0);
    stopFollowing();
  }

  private void stopFollowing() {
    if (journal != null) {
      journal.close();
      journal = null;
    }
  }

  /** Ends all streams with {@code UNAVAILABLE}. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    Uninterruptibles.joinUninterruptibly(thread, 5, TimeUnit.SECONDS);
  }
}
