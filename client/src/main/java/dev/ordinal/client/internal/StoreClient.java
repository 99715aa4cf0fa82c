package dev.ordinal.client.internal;

import dev.ordinal.client.ClientFigures;
import dev.ordinal.client.CommitAttempt;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Evaluation;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Placer;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Timeline;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.Admin;
import dev.ordinal.client.internal.admin.StoreAdmin;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.call.MemberWatch;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.commit.Committer;
import dev.ordinal.client.internal.commit.OutcomeCodec;
import dev.ordinal.client.internal.commit.PendingCommit;
import dev.ordinal.client.internal.feed.Feed;
import dev.ordinal.client.internal.feed.RecordTail;
import dev.ordinal.client.internal.lease.LeaseKeeper;
import dev.ordinal.client.internal.lease.Locks;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.CoalescedRequest;
import dev.ordinal.client.internal.loop.Promise;
import dev.ordinal.client.internal.loop.Transport;
import dev.ordinal.client.internal.mirror.LocalMirror;
import dev.ordinal.client.internal.mirror.MirrorScope;
import dev.ordinal.client.internal.mirror.MirrorState;
import dev.ordinal.client.internal.placer.RemotePlacer;
import dev.ordinal.client.internal.read.ContendedKeys;
import dev.ordinal.client.internal.read.RetryLoops;
import dev.ordinal.client.internal.read.RowPages;
import dev.ordinal.client.internal.read.SharedReads;
import dev.ordinal.client.internal.read.StoreSnapshot;
import dev.ordinal.client.internal.read.StoreTimeline;
import dev.ordinal.client.internal.read.ViewReads;
import dev.ordinal.client.internal.transact.Transactor;
import dev.ordinal.client.internal.transact.ViewSources;
import dev.ordinal.client.internal.watch.LocalPoolWatch;
import dev.ordinal.client.internal.watch.PoolWatchState;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.common.Host;
import dev.ordinal.proto.store.v1.Evaluated;
import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.proto.store.v1.QueryOutcomeReply;
import dev.ordinal.proto.store.v1.QueryOutcomeRequest;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link OrdinalClient}: wires the components together, and adds the blocking methods.
 */
public final class StoreClient implements OrdinalClient {
  private static final Logger LOG = LoggerFactory.getLogger(StoreClient.class);

  private final ClientSettings settings;
  private final ClientLoop loop;
  private final Replicas replicas;

  /** The application's calls, which fail as soon as the client is closed. */
  private final Calls calls;

  /** The client's internal calls, which pending commits may still need during close. */
  private final Calls own;

  private final SharedReads reads;
  private final Committer committer;
  private final LeaseKeeper leases;
  private final Locks locks;
  private final ContendedKeys contended = new ContendedKeys();
  private final RetryLoops loops;
  private final ViewSources views;

  /** Fetches an order ID that covers every acknowledged commit. */
  private final CoalescedRequest<StoreSnapshot.Pin> current =
      new CoalescedRequest<>(
          () -> snapshot(Consistency.linearizable(), Calls.Route.LEADER).pinAsync());

  private final AtomicBoolean closed = new AtomicBoolean();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Set<Feed.Follower> followers = new CopyOnWriteArraySet<>();
  private final Set<RemotePlacer> placers = new CopyOnWriteArraySet<>();

  public StoreClient(ClientSettings settings, Transport transport) {
    this.settings = settings;
    this.loop = new ClientLoop(transport);
    this.loops = new RetryLoops(loop::nanoTime);
    int reader = loop.host().random().nextInt(settings.addresses().size());
    this.replicas = new Replicas(loop, settings, reader);
    this.calls = new Calls(loop, replicas, settings.readTimeout());
    this.own = new Calls(loop, replicas, settings.readTimeout());
    this.reads = new SharedReads(calls, loop);
    this.views = new ViewSources(calls, contended);
    this.committer = new Committer(loop, replicas, own, settings);
    this.leases = new LeaseKeeper(loop, replicas, calls);
    this.locks = new Locks(this, loop, settings.commitTimeout());
    new MemberWatch(loop, replicas, own).start();
  }

  @Override
  public Host host() {
    return loop.host();
  }

  @Override
  public CompletableFuture<Outcome> commitAsync(Transaction transaction) {
    CompletableFuture<Outcome> outcome =
        committer.submit(Internals.encoded(transaction), false).future();
    if (transaction.readOrder().isEmpty()) {
      return outcome;
    }
    long sentNanos = loop.nanoTime();
    return outcome.thenApply(known -> {
      loops.ended(transaction, known, sentNanos);
      return known;
    });
  }

  @Override
  public CompletableFuture<CommitAttempt> attemptAsync(Transaction transaction) {
    PendingCommit commit = committer.submit(Internals.encoded(transaction), true);
    return commit
        .future()
        .thenApply(outcome -> new CommitAttempt(outcome, present(transaction, commit.present())));
  }

  private Optional<ReadView> present(Transaction refused, @Nullable ReadReply rows) {
    return rows == null
        ? Optional.empty()
        : Optional.of(new StoreSnapshot(calls, rows, ViewReads.keysOf(refused)));
  }

  @Override
  public Outcome commit(Transaction transaction) {
    return outcome(() -> commitAsync(transaction), unknown -> unknown);
  }

  @Override
  public Evaluation evaluate(ConditionalTransaction transaction) {
    return outcome(
        () -> evaluateAsync(transaction),
        unknown -> OutcomeCodec.evaluation(unknown, Evaluated.getDefaultInstance()));
  }

  @Override
  public CompletableFuture<Evaluation> evaluateAsync(ConditionalTransaction transaction) {
    PendingCommit commit = committer.submit(Internals.encoded(transaction), false);
    return commit
        .future()
        .thenApply(outcome -> OutcomeCodec.evaluation(outcome, commit.evaluated()));
  }

  /** Waits for a commit. An interrupt or a blocked loop gives an unknown outcome. */
  private <T> T outcome(Supplier<CompletableFuture<T>> commit, Function<Outcome, T> unknown) {
    loop.checkMayWait();
    try {
      return loop.await(commit.get(), settings.commitTimeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unknown.apply(
          new Outcome.Unknown(Optional.empty(), "interrupted while waiting for the outcome"));
    } catch (OrdinalException blockedByCallback) {
      return unknown.apply(
          new Outcome.Unknown(Optional.empty(), String.valueOf(blockedByCallback.getMessage())));
    }
  }

  @Override
  public <T extends @Nullable Object> Transacted<T> transact(Function<TransactionView, T> body) {
    return transact(views.ofStore(), body);
  }

  @Override
  public <T extends @Nullable Object> Transacted<T> transact(
      Mirror mirror, Function<TransactionView, T> body) {
    return transact(views.of(mirror), body);
  }

  private <T extends @Nullable Object> Transacted<T> transact(
      Transactor.Views source, Function<TransactionView, T> body) {
    loop.checkMayWait();
    Function<Transaction, CommitAttempt> commit =
        transaction ->
            outcome(
                () -> attemptAsync(transaction),
                unknown -> new CommitAttempt(unknown, Optional.empty()));
    return new Transactor(host(), source, commit, contended, settings.bounds().transactAttempts())
        .run(body);
  }

  @Override
  public <T extends @Nullable Object> CompletableFuture<Transacted<T>> transactAsync(
      Function<TransactionView, T> body, Executor executor) {
    CompletableFuture<Transacted<T>> result = Promise.on(host(), () -> {});
    Function<TransactionView, T> whileWanted =
        view -> {
          if (result.isDone()) {
            throw new CancellationException("nobody waits for this transaction");
          }
          return body.apply(view);
        };
    return result.completeAsync(() -> transact(whileWanted), executor);
  }

  @Override
  public <T extends @Nullable Object> CompletableFuture<Transacted<T>> transactAsync(
      Function<TransactionView, T> body) {
    return transactAsync(
        body,
        task -> host().start("ordinal-transact", Thread.ofPlatform().daemon().factory(), task));
  }

  @Override
  public Snapshot snapshot(Consistency consistency) {
    return consistency instanceof Consistency.Linearizable
        ? StoreSnapshot.sharing(calls, reads, loops)
        : snapshot(consistency, Calls.Route.ANY);
  }

  private StoreSnapshot snapshot(Consistency consistency, Calls.Route route) {
    return new StoreSnapshot(calls, consistency, route);
  }

  @Override
  public Stream<Row> holders(Key pool, KeyRange rows) {
    var request =
        ListHoldersRequest.newBuilder()
            .setPool(Internals.bytes(pool))
            .setRange(RowCodec.range(rows));
    return RowPages.stream(
            from -> {
              if (!from.isEmpty()) {
                request.setContinuation(from);
              }
              ReadReply page =
                  calls.ask(StoreGrpc.getListHoldersMethod(), request.build(), Calls.Route.ANY);
              request.setHistory(page.getHistory());
              return page;
            })
        .map(RowCodec::row);
  }

  @Override
  public Mirror mirror(List<Key> prefixes) {
    return mirror(new MirrorScope(prefixes, null), false);
  }

  @Override
  public Mirror mirrorKeys(List<Key> prefixes) {
    return mirror(new MirrorScope(prefixes, null), true);
  }

  @Override
  public Mirror mirrorExcept(Key prefix, Key excluded) {
    return mirror(new MirrorScope(List.of(prefix), excluded), false);
  }

  private Mirror mirror(MirrorScope scope, boolean keysOnly) {
    MirrorState state = new MirrorState(scope, settings.wire().mirrorDelay(), keysOnly);
    LocalMirror mirror = new LocalMirror(loop, replicas, state, current, followers::remove);
    follow(mirror);
    return mirror;
  }

  @Override
  public PoolWatch watchPools(List<Key> prefixes, Duration delay) {
    PoolWatchState state = new PoolWatchState(prefixes, delay, settings.wire().mirrorDelay());
    LocalPoolWatch watch = new LocalPoolWatch(loop, replicas, state, current, followers::remove);
    follow(watch);
    return watch;
  }

  @Override
  public Placer placer(List<Key> prefixes) {
    RemotePlacer placer = new RemotePlacer(this, loop, replicas, prefixes, placers::remove);
    placers.add(placer);
    if (closed.get()) {
      placer.end();
      throw calls.closed();
    }
    return placer;
  }

  @Override
  public Subscription subscribe(OrderId after, List<Key> prefixes, Subscription.Handler handler) {
    return subscribe(HistoryId.ANY, after, prefixes, handler);
  }

  @Override
  public Subscription subscribe(
      HistoryId history, OrderId after, List<Key> prefixes, Subscription.Handler handler) {
    return subscribe(new RecordTail.Span(history, after, null, false), prefixes, handler);
  }

  @Override
  public Subscription subscribeKeys(
      HistoryId history, OrderId after, List<Key> prefixes, Subscription.Handler handler) {
    return subscribe(new RecordTail.Span(history, after, null, true), prefixes, handler);
  }

  private Subscription subscribe(
      RecordTail.Span span, List<Key> prefixes, Subscription.Handler handler) {
    RecordTail tail = new RecordTail(loop, replicas, span, prefixes, handler, followers::remove);
    follow(tail);
    return tail;
  }

  @Override
  public Lease lease(Duration ttl) {
    return leases.grant(ttl, true);
  }

  @Override
  public CompletableFuture<Lease> leaseAsync(Duration ttl) {
    return leases.grantAsync(ttl, true);
  }

  @Override
  public Lease leaseFor(Duration time) {
    return leases.grant(time, false);
  }

  @Override
  public CompletableFuture<Lease> leaseForAsync(Duration time) {
    return leases.grantAsync(time, false);
  }

  @Override
  public Lock lock(Key key, Lease lease) throws InterruptedException {
    return lock(key, lease, Locks.FOREVER);
  }

  @Override
  public Lock lock(Key key, Lease lease, Duration timeout) throws InterruptedException {
    if (timeout.isNegative()) {
      throw new IllegalArgumentException("timeout must not be negative, was " + timeout);
    }
    return locks.await(locks.lock(key, lease, timeout));
  }

  @Override
  public CompletableFuture<Lock> lockAsync(Key key, Lease lease) {
    return locks.lock(key, lease, Locks.FOREVER).start();
  }

  @Override
  public Lock campaign(Key key, Value proposal, Lease lease) throws InterruptedException {
    return locks.await(locks.campaign(key, proposal, lease));
  }

  @Override
  public CompletableFuture<Lock> campaignAsync(Key key, Value proposal, Lease lease) {
    return locks.campaign(key, proposal, lease).start();
  }

  @Override
  public Optional<Outcome> queryOutcome(TransactionId transaction) {
    return calls.await(() -> queryOutcomeAsync(transaction));
  }

  @Override
  public CompletableFuture<Optional<Outcome>> queryOutcomeAsync(TransactionId transaction) {
    return query(transaction).thenApply(reply -> committer.sessions().outcome(transaction, reply));
  }

  @Override
  public Optional<Evaluation> queryEvaluation(TransactionId transaction) {
    QueryOutcomeReply reply = calls.await(() -> query(transaction));
    return committer
        .sessions()
        .outcome(transaction, reply)
        .map(outcome -> OutcomeCodec.evaluation(outcome, reply.getOutcome().getEvaluated()));
  }

  private CompletableFuture<QueryOutcomeReply> query(TransactionId transaction) {
    QueryOutcomeRequest request =
        QueryOutcomeRequest.newBuilder()
            .setSession(transaction.session())
            .setSequence(transaction.sequence())
            .build();
    return calls.call(StoreGrpc.getQueryOutcomeMethod(), request, Calls.Route.LEADER);
  }

  @Override
  public Timeline timeline() {
    return new StoreTimeline(calls);
  }

  @Override
  public Admin admin() {
    return new StoreAdmin(calls, loop, replicas, this::subscribe);
  }

  @Override
  public List<String> addresses() {
    return settings.addresses();
  }

  @Override
  public ClientFigures figures() {
    return committer.figures();
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      calls.close(loop::run);
      followers.forEach(Feed.Follower::close);
      locks.close();
      Stream<CompletableFuture<Void>> parts =
          Stream.concat(placers.stream().map(RemotePlacer::shutDown), Stream.of(committer.close()));
      var _ =
          CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
              .whenComplete((nothing, failure) -> loop.run(this::end));
    }
    if (loop.inLoop()) {
      return;
    }
    try {
      loop.awaitClosed(ended);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      loop.run(this::end);
    } catch (OrdinalException blockedByCallback) {
      LOG.atWarn().setCause(blockedByCallback).log("closed without waiting for outcomes");
      ForkJoinPool.commonPool().execute(this::endWithoutLoop);
      loop.run(this::end);
    }
  }

  private void end() {
    try {
      placers.forEach(RemotePlacer::end);
      committer.end();
      own.close(loop::run);
      leases.close();
    } finally {
      replicas.closeWithLoop();
      ended.complete(null);
    }
  }

  private void endWithoutLoop() {
    calls.close(Runnable::run);
    own.close(Runnable::run);
    committer.endWithoutLoop();
    leases.endWithoutLoop();
  }

  /** Starts a follower, and registers it to be closed with the client. */
  private void follow(Feed.Follower follower) {
    followers.add(follower);
    if (closed.get()) {
      follower.close();
      throw calls.closed();
    }
    follower.start();
  }
}
