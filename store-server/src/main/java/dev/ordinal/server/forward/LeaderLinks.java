package dev.ordinal.server.forward;

import dev.ordinal.common.Backoff;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.error.ForwardingErrors;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Keeps one {@link LeaderLink} to the present leader, and dials it when it is needed. */
final class LeaderLinks implements AutoCloseable {
  /** A link that has lasted this long has worked, so the next one is dialled without backoff. */
  private static final long WORKED_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long a former leader may still answer. After a planned transfer it knows every outcome. */
  private static final long RETIRED_MILLIS = 1_000;

  private final Network network;
  private final WriteFigures figures;
  private final BiConsumer<PendingWrite, WriteResult> results;

  private volatile @Nullable LeaderLink current;
  private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));
  private long dialledNanos;
  private long pauseNanos;
  private boolean closed;

  /**
   * How other nodes are reached.
   *
   * @param dial opens a channel to a node; null if its address is unknown
   */
  record Network(
      IntFunction<@Nullable ManagedChannel> dial,
      IntFunction<Hello> hello,
      ScheduledExecutorService loop) {}

  LeaderLinks(
      Network network, WriteFigures figures, BiConsumer<PendingWrite, WriteResult> results) {
    this.network = network;
    this.figures = figures;
    this.results = results;
  }

  void send(int leader, PendingWrite write) {
    LeaderLink link = current;
    if (link == null || link.node() != leader || !link.takesWrites()) {
      follow(leader);
      link = connect(leader);
    }
    if (link != null) {
      link.send(write);
    } else {
      String why = "this replica has no connection to the leader, node " + leader;
      results.accept(write, new WriteResult.Failed(ForwardingErrors.noLeader(why)));
    }
  }

  private synchronized @Nullable LeaderLink connect(int leader) {
    LeaderLink link = current;
    if (link != null && (link.takesWrites() || System.nanoTime() - dialledNanos < pauseNanos)) {
      return link;
    }
    ManagedChannel channel = closed ? null : network.dial().apply(leader);
    if (channel == null) {
      return null;
    }
    if (link == null || System.nanoTime() - dialledNanos >= WORKED_NANOS) {
      backoff.reset();
    }
    pauseNanos = backoff.next().toNanos();
    link = new LeaderLink(leader, channel, network.loop(), figures, results);
    link.open(network.hello().apply(leader));
    dialledNanos = System.nanoTime();
    current = link;
    return link;
  }

  /** Retires the link unless it leads to {@code leader}, which is 0 if none is known. */
  void follow(int leader) {
    LeaderLink former;
    synchronized (this) {
      former = current;
      if (former == null || former.node() == leader) {
        return;
      }
      current = null;
    }
    former.retire();
    long millis = former.isIdle() ? 0 : RETIRED_MILLIS;
    var _ = network.loop().schedule(former::close, millis, TimeUnit.MILLISECONDS);
  }

  void dropAnswered() {
    LeaderLink link = current;
    if (link != null) {
      link.dropAnswered();
    }
  }

  @Override
  public void close() {
    LeaderLink link;
    synchronized (this) {
      closed = true;
      link = current;
      current = null;
    }
    if (link != null) {
      link.close();
    }
  }
}
