package dev.ordinal.server.etcd.call;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.rpc.call.ReadPool;
import dev.ordinal.server.rpc.call.Replies;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** What all of etcd's services on one replica share. Safe for use by several threads. */
public final class EtcdBackend {
  private final EtcdSettings settings;
  private final StoreApi store;
  private final Authorizer access;
  private final ReadPool pool;
  private final ScheduledExecutorService timer;
  private final EtcdStatuses statuses;
  private final Map<Executor, ReadBatch> readBatches = new ConcurrentHashMap<>();

  /** The last header. Answers of one revision share it. */
  private volatile ResponseHeader header;

  private volatile long term;

  public EtcdBackend(
      StoreApi store,
      Authorizer access,
      ReadPool pool,
      ScheduledExecutorService timer,
      Replies replies,
      EtcdSettings settings) {
    this.settings = settings;
    this.store = store;
    this.access = access;
    this.pool = pool;
    this.timer = timer;
    this.statuses = new EtcdStatuses(replies);
    this.header =
        ResponseHeader.newBuilder()
            .setClusterId(store.clusterId())
            .setMemberId(store.node())
            .build();
    refreshTerm();
  }

  public EtcdSettings settings() {
    return settings;
  }

  public StoreApi store() {
    return store;
  }

  public Authorizer access() {
    return access;
  }

  public ReadPool pool() {
    return pool;
  }

  /** For short tasks that do not block. */
  public ScheduledExecutorService timer() {
    return timer;
  }

  /** The longest wait for consensus. On a fast store it is 7 s, as with etcd's defaults. */
  public Duration timeout() {
    return store.health().patience().plusSeconds(5);
  }

  public EtcdStatuses statuses() {
    return statuses;
  }

  /** That of the current event loop. */
  ReadBatch readBatch() {
    return readBatches.computeIfAbsent(EventLoops.current(), loop -> new ReadBatch(this, loop));
  }

  /** The error for the client. A storage failure also stops the process. */
  public StatusRuntimeException toGrpc(RuntimeException failure) {
    return statuses.toGrpc(failure);
  }

  /** Whether the store has reached its disk quota, which etcd calls the alarm NOSPACE. */
  public boolean isFull() {
    return store.status().space().level() == DiskSpace.Level.FULL;
  }

  /** Derives etcd's term from the ballot. For one thread at a time. */
  public void refreshTerm() {
    Ballot promised = store.status().consensus().promised();
    term = (promised.configuration() << Integer.SIZE) + promised.round();
  }

  public ResponseHeader header(long revision) {
    ResponseHeader last = header;
    if (last.getRevision() != revision || last.getRaftTerm() != term) {
      last = last.toBuilder().setRevision(revision).setRaftTerm(term).build();
      header = last;
    }
    return last;
  }

  /** The header with the last revision that this replica has applied. */
  public ResponseHeader header() {
    return header(store.lastOrder());
  }

  /** For a write that this replica makes for {@code author}, and that no call waits for. */
  public Waiter waiter(@Nullable AuthorizedCall author, Duration timeout) {
    return Waiter.of(
        AuthorizedCall.sender(author, 0), System.nanoTime(), timeout.toNanos(), () -> false);
  }
}
