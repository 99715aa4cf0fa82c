package dev.ordinal.client.internal.placer;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.Failure;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.common.Backoff;
import dev.ordinal.proto.store.v1.Opening;
import dev.ordinal.proto.store.v1.PlaceReply;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Carries a placer's calls to the leader, and continues them on a new stream when one ends. Any
 * thread may hand in calls, and close it. All the rest is confined to the event loop.
 *
 * <p>Batching needs no timer: a task of the loop sends what has been handed in since the last one.
 */
final class CallSender implements PlaceStream.Events {
  private static final Duration TICK = Duration.ofMillis(250);

  /** A new leader keeps freed capacity only briefly for the calls that return. */
  private static final Duration PAUSE_MAX = Duration.ofMillis(250);

  /** How long closing waits for a leader. */
  private static final Duration CLOSING_MAX = Duration.ofSeconds(2);

  /** When one replica has been asked this often, every other has been asked too. */
  private static final int UNIMPLEMENTED_MAX = 3;

  private static final String REPLACED = "the store was replaced";

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Opening.Builder opening;
  private final long timeoutNanos;
  private final AdaptiveTimeout patience;
  private final Backoff backoff;
  private final CallBook book = new CallBook();
  private final Queue<PlacementCall> submitted = new ConcurrentLinkedQueue<>();
  private final Queue<PlacementCall> changed = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isWaking = new AtomicBoolean();
  private final Runnable work = this::work;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** The replicas that do not know the placer, once for each attempt. */
  private final Multiset<String> outdated = HashMultiset.create();

  private @Nullable PlaceStream stream;
  private boolean isPaused;
  private boolean isTicking;
  private boolean wasServed;

  /** That of the store to which the calls were sent. */
  private int generation;

  /** Since when calls have lacked a stream; null if they do not. */
  private @Nullable Long outageNanos;

  private String problem = "no replica could be reached";
  private @Nullable Long closingNanos;
  private volatile boolean hasEnded;

  CallSender(ClientLoop loop, Replicas replicas, List<ByteString> prefixes) {
    this.loop = loop;
    this.replicas = replicas;
    this.opening =
        Opening.newBuilder()
            .addAllPrefixes(prefixes)
            .setClient(loop.host().random().nextLong() | 1);
    this.timeoutNanos = replicas.settings().commitTimeout().toNanos();
    this.patience = replicas.adaptive(() -> Replicas.ATTEMPT_TIMEOUT_MAX);
    this.backoff = new Backoff(Duration.ofMillis(10), PAUSE_MAX, loop.host().random());
  }

  void submit(PlacementCall call) {
    submitted.add(call);
    wake();
    if (hasEnded) {
      refuseSubmitted();
    }
  }

  /** The call is no longer wanted, or its needs have changed. */
  void changed(PlacementCall call) {
    changed.add(call);
    wake();
  }

  private void wake() {
    if (!isWaking.get() && isWaking.compareAndSet(false, true)) {
      loop.later(work);
    }
  }

  private void work() {
    isWaking.set(false);
    if (closingNanos != null || hasEnded) {
      refuseSubmitted();
    }
    for (PlacementCall call = submitted.poll(); call != null; call = submitted.poll()) {
      book.add(call);
    }
    for (PlacementCall call = changed.poll(); call != null; call = changed.poll()) {
      book.changed(call);
    }
    if (book.isEmpty()) {
      endIfClosing();
      return;
    }
    if (!isTicking) {
      isTicking = true;
      loop.after(TICK, this::tick);
    }
    if (stream != null) {
      stream.send(book);
    } else if (!isPaused) {
      open();
    }
  }

  private void refuseSubmitted() {
    for (PlacementCall call = submitted.poll(); call != null; call = submitted.poll()) {
      call.fail(Answers.closed());
    }
  }

  private void open() {
    if (outageNanos == null) {
      outageNanos = loop.nanoTime();
    }
    forgetReplacedStore();
    Opening first = opening.setResentThrough(book.restart()).build();
    PlaceStream opened = new PlaceStream(loop, replicas, patience, first, this);
    stream = opened;
    opened.start();
  }

  /** Order IDs and turns mean nothing in another store. */
  private void forgetReplacedStore() {
    int present = replicas.store().generation();
    if (generation != present) {
      generation = present;
      opening.clearAnsweredThrough();
      RuntimeException unknown = Answers.unknown(REPLACED);
      book.fail(call -> book.isUnanswered(call.id()), unknown, unknown);
    }
  }

  @Override
  public void onReply(PlaceStream from, PlaceReply reply) {
    if (generation != replicas.store().generation()) {
      from.abandon(REPLACED);
      return;
    }
    wasServed = true;
    if (outageNanos != null && from.isProven()) {
      outageNanos = null;
      backoff.reset();
    }
    book.take(reply);
    if (reply.hasAnsweredThrough()) {
      opening.setAnsweredThrough(reply.getAnsweredThrough());
    }
    wake();
  }

  @Override
  public void onReady() {
    wake();
  }

  @Override
  public void onEnd(PlaceStream from, RpcStatus status) {
    stream = null;
    String address = from.address();
    Failure failure = status.failure(address);
    problem = String.valueOf(failure.cause().getMessage());
    if (status.isUnimplemented()) {
      onOutdated(address);
    } else if (failure.remedy() == Failure.Remedy.NONE) {
      // A stream that has worked may be refused for its token, which may have been renewed.
      if (!failure.isRefusal() || !from.isProven()) {
        failAll(failure.cause());
      }
    } else if (failure.leader() != null && !failure.leader().equals(address)) {
      replicas.hinted(address, failure.leader());
    } else if (failure.remedy() != Failure.Remedy.WAIT) {
      replicas.leaderFailed(address);
    }
    expire(loop.nanoTime());
    isPaused = true;
    loop.after(
        backoff.next(),
        () -> {
          isPaused = false;
          work();
        });
  }

  /** During an upgrade, an old follower cannot say that the leader is new. */
  private void onOutdated(String address) {
    problem =
        "%s has no placer, so it is no replica of 0.10 or later: upgrade the store first"
            .formatted(address);
    replicas.leaderFailed(address);
    if (!wasServed && outdated.add(address, 1) + 1 >= UNIMPLEMENTED_MAX) {
      outdated.clear();
      failAll(new OrdinalException(OrdinalException.Kind.INVALID, problem));
    }
  }

  private void failAll(OrdinalException cause) {
    book.fail(_ -> true, cause, Answers.unknown(String.valueOf(cause.getMessage())));
    outageNanos = null;
  }

  private void tick() {
    long now = loop.nanoTime();
    book.dropCancelled();
    isTicking = !book.isEmpty();
    if (!isTicking) {
      outageNanos = null;
      endIfClosing();
      return;
    }
    loop.after(TICK, this::tick);
    if (stream != null) {
      stream.checkSilence(now);
    }
    boolean isOpen = stream != null && stream.isOpen();
    if (!isOpen) {
      expire(now);
    }
    if (closingNanos != null
        && now - closingNanos >= Math.max(isOpen ? timeoutNanos : 0, CLOSING_MAX.toNanos())) {
      end();
    }
  }

  /**
   * Fails the calls whose waits are over, and that have lacked a stream for the whole timeout. A
   * cancelled call stays until it is answered, because its rows may have to be deleted.
   */
  private void expire(long nowNanos) {
    if (outageNanos == null || nowNanos - outageNanos < timeoutNanos) {
      return;
    }
    String reason = replicas.store().explained("no leader answered in time: " + problem);
    book.fail(
        call ->
            !call.isOver()
                && nowNanos - call.submittedNanos() >= timeoutNanos
                && call.nanosLeft(nowNanos) == 0,
        new OrdinalException(OrdinalException.Kind.UNAVAILABLE, reason),
        Answers.unknown(reason));
    if (stream != null
        && stream.resentThrough() > 0
        && !book.isUnanswered(stream.resentThrough())) {
      stream.cancel("it has announced a call that has ended");
      stream = null;
      wake();
    }
  }

  /** Withdraws all calls, and ends when they are answered, or that takes too long. */
  void close() {
    loop.later(() -> {
      if (closingNanos == null) {
        closingNanos = loop.nanoTime();
        book.withdrawAll();
        work();
      }
    });
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  private void endIfClosing() {
    if (closingNanos != null) {
      end();
    }
  }

  /** Ends the stream, and fails all calls. Only for the loop. */
  void end() {
    hasEnded = true;
    if (stream != null) {
      stream.cancel("the placer is closed");
      stream = null;
    }
    refuseSubmitted();
    book.fail(_ -> true, Answers.closed(), Answers.unknown("the placer was closed"));
    ended.complete(null);
  }
}
