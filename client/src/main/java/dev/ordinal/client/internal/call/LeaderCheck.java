package dev.ordinal.client.internal.call;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.common.Backoff;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Asks another replica who leads, while a request waits at the presumed leader. A leader that is
 * frozen or cut off closes no connection. The store replaces it much sooner than the request would
 * time out, and a shorter timeout would abandon a leader that is merely slow. Confined to the loop.
 */
public final class LeaderCheck {
  /** The store replaces no silent leader sooner. */
  private static final Duration SUSPECT_AFTER = Duration.ofMillis(400);

  private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

  /**
   * A connected replica that takes longer to answer is busy, perhaps with the same question of a
   * thousand clients. It is left alone for a multiple of that time.
   */
  private static final Duration SLOW = Duration.ofMillis(250);

  private static final int REST_FACTOR = 8;
  private static final long REST_NANOS_MAX = Duration.ofSeconds(4).toNanos();

  private record Waiting(String address, long sinceNanos) {}

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Backoff pauses;

  /** By the action that leaves the replica, oldest first. */
  private final Map<Runnable, Waiting> requests = new LinkedHashMap<>();

  /** The replicas that have yet to answer, or are left alone. */
  private final Set<String> busy = new HashSet<>();

  private boolean isScheduled;
  private int turn;

  /** The highest ballot that a replica has reported, and the history that it belongs to. */
  private long[] highestBallot = {};

  private long history;

  LeaderCheck(ClientLoop loop, Replicas replicas) {
    this.loop = loop;
    this.replicas = replicas;
    this.pauses = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), loop.host().random());
  }

  /**
   * From now on a request waits at {@code address}. Runs {@code leave} if another replica leads.
   */
  public void watch(String address, Runnable leave) {
    forget(leave);
    if (replicas.knowsSeveral()) {
      requests.put(leave, new Waiting(address, loop.nanoTime()));
      checkAfter(SUSPECT_AFTER);
    }
  }

  /** The request of {@code leave} has ended. */
  public void forget(Runnable leave) {
    requests.remove(leave);
  }

  private void checkAfter(Duration delay) {
    if (!isScheduled) {
      isScheduled = true;
      loop.after(delay, this::check);
    }
  }

  private void check() {
    isScheduled = false;
    Waiting oldest = requests.isEmpty() ? null : requests.values().iterator().next();
    long waited = oldest == null ? 0 : loop.nanoTime() - oldest.sinceNanos();
    if (oldest != null && waited >= SUSPECT_AFTER.toNanos()) {
      checkAfter(pauses.next());
      ask(oldest.address());
      return;
    }
    pauses.reset();
    if (oldest != null) {
      checkAfter(SUSPECT_AFTER.minusNanos(waited));
    }
  }

  private void ask(String suspect) {
    List<String> others =
        replicas.othersThan(suspect).stream().filter(each -> !busy.contains(each)).toList();
    if (!others.isEmpty()) {
      turn = (turn + 1) % others.size();
      String asked = others.get(turn);
      busy.add(asked);
      ManagedChannel channel = replicas.channel(asked);
      boolean isConnected = channel.getState(false) == ConnectivityState.READY;
      ClientCalls.asyncUnaryCall(
          channel.newCall(StoreGrpc.getStatusMethod(), loop.deadline(ANSWER_MAX)),
          StatusRequest.getDefaultInstance(),
          new Answer(suspect, asked, isConnected));
    }
  }

  /** A replica that hangs may keep naming a leader that others know to be replaced. */
  private boolean isOutdated(StatusReply status) {
    long[] ballot =
        Splitter.on('.')
            .splitToStream(status.getBallot())
            .mapToLong(part -> Objects.requireNonNullElse(Longs.tryParse(part), 0L))
            .toArray();
    if (status.getHistory() == history && Arrays.compare(ballot, highestBallot) < 0) {
      return true;
    }
    history = status.getHistory();
    highestBallot = ballot;
    return false;
  }

  /** An address that no member has may be another name of the leader, so it is given its time. */
  private void leaveIfReplaced(String suspect, StatusReply status) {
    String leader = status.getLeader().getAddress();
    boolean isMember =
        status.getMembersList().stream().anyMatch(member -> member.getAddress().equals(suspect));
    if (isOutdated(status) || !isMember || !Address.isOne(leader) || leader.equals(suspect)) {
      return;
    }
    replicas.hinted(suspect, leader);
    List<Runnable> leaving = new ArrayList<>(requests.keySet());
    for (Runnable leave : leaving) {
      Waiting waiting = requests.get(leave);
      if (waiting != null && waiting.address().equals(suspect)) {
        forget(leave);
        leave.run();
      }
    }
  }

  private final class Answer implements StreamObserver<StatusReply> {
    private final String suspect;
    private final String asked;
    private final boolean wasConnected;
    private final long askedNanos = loop.nanoTime();

    Answer(String suspect, String asked, boolean wasConnected) {
      this.wasConnected = wasConnected;
      this.suspect = suspect;
      this.asked = asked;
    }

    @Override
    public void onNext(StatusReply status) {
      loop.run(() -> leaveIfReplaced(suspect, status));
    }

    @Override
    public void onError(Throwable error) {
      loop.run(this::ended);
    }

    @Override
    public void onCompleted() {
      loop.run(this::ended);
    }

    private void ended() {
      long took = loop.nanoTime() - askedNanos;
      if (!wasConnected || took < SLOW.toNanos()) {
        busy.remove(asked);
      } else {
        long rest = Math.min(REST_FACTOR * took, REST_NANOS_MAX);
        loop.after(Duration.ofNanos(rest), () -> busy.remove(asked));
      }
    }
  }
}
