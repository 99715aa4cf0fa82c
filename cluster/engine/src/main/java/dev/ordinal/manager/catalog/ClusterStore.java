package dev.ordinal.manager.catalog;

import static dev.ordinal.manager.catalog.EngineForwards.ENGINE;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transacted;
import dev.ordinal.common.Host;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.SchedulerFigures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the clusters in a store. Reads use a local copy that is kept up to date; every
 * change is an optimistic transaction. The copy lacks the {@link Archive}.
 */
public final class ClusterStore implements Clusters, AutoCloseable {
  /** The lock of the manager that posts events to webhooks. */
  @Internal public static final Key DELIVERY = Keys.POSTER.key();

  /** The label that names the scheduler of a transaction. */
  public static final String SCHEDULER_LABEL = "scheduler";

  /** Longer than a mirror needs to leave a silent replica: 15 s. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final OrdinalClient client;
  private final Mirror mirror;
  private final Documents documents;
  private final CatalogIndex index;
  private final LaunchTally tally;
  private final TaskUpdates taskUpdates;
  private final QueueHeadRows queueHeads;
  private final MirrorListeners listeners;
  private final boolean closesMirror;
  private final boolean closesClient;

  /** The labels of its changes and launches. */
  private volatile Map<String, String> labels = Map.of();

  /**
   * @param client is not closed by this class
   */
  public ClusterStore(OrdinalClient client) {
    this(client, false);
  }

  private ClusterStore(OrdinalClient client, boolean closesClient) {
    this.client = client;
    this.closesMirror = true;
    this.closesClient = closesClient;
    this.mirror = client.mirrorExcept(Keys.ROOT, ArchiveKeys.ROOT);
    this.documents = new Documents(client.host().clock(), new ArchiveReader(client, mirror));
    this.tally = new LaunchTally(client.host().clock());
    this.index = new CatalogIndex(documents, mirror.peek());
    this.taskUpdates = new TaskUpdates(this, client);
    this.queueHeads = new QueueHeadRows(client);
    this.listeners = new MirrorListeners(mirror, index);
    mirror.listen(index);
  }

  private ClusterStore(ClusterStore base, Map<String, String> labels) {
    this.client = base.client;
    this.closesMirror = false;
    this.closesClient = false;
    this.documents = base.documents;
    this.tally = new LaunchTally(client.host().clock());
    this.mirror = base.mirror;
    this.index = base.index;
    this.listeners = new MirrorListeners(mirror, index);
    this.taskUpdates = base.taskUpdates;
    this.queueHeads = base.queueHeads;
    this.labels = labels;
  }

  /**
   * The same clusters for another program of this process. It shares the client, the mirror and the
   * indexes, and has its own labels, figures and listeners. Closing it removes only those
   * listeners.
   */
  @Internal
  public ClusterStore share() {
    return new ClusterStore(this, Map.of());
  }

  /** The same clusters, whose changes get a label in the journal. The original must stay open. */
  @Internal
  public ClusterStore labelling(String name, String value) {
    return new ClusterStore(this, Map.of(name, value));
  }

  /**
   * Connects to a store.
   *
   * @param addresses its replicas, host:port
   * @param name of this client, for the store's operator
   * @throws RuntimeException if the store does not answer
   */
  public static ClusterStore connect(List<String> addresses, String name) {
    return connect(addresses, name, ClusterStore::current);
  }

  private static ClusterStore connect(
      List<String> addresses, String name, Function<ClusterStore, Catalog> read) {
    ClusterStore store =
        new ClusterStore(OrdinalClient.builder(addresses).name(name).build(), true);
    try {
      Catalog _ = read.apply(store);
      return store;
    } catch (RuntimeException unreachable) {
      store.close();
      throw unreachable;
    }
  }

  /**
   * As {@link #connect}, for a scheduler, which is useless unless it may write.
   *
   * @throws EcsException also if this identity may not write
   */
  public static ClusterStore connectScheduler(List<String> addresses, String name) {
    ClusterStore store = connect(addresses, name, ClusterStore::currentAtStart);
    store.preferLeader();
    StartupChecks.whyNotWritable(store.client)
        .ifPresent(why -> {
          store.close();
          throw StoreErrors.refused(why);
        });
    return store;
  }

  /**
   * The current state: it includes everything acknowledged before this call, by any client.
   *
   * @throws EcsException if the store does not answer
   */
  @Override
  public Catalog current() {
    return heard(mirror.awaitCurrent());
  }

  /**
   * As {@link #current}, for a server that starts. It reads again after a timeout, because a busy
   * machine or store is no reason to exit.
   */
  @Internal
  public Catalog currentAtStart() {
    return StartupChecks.firstRead(mirror, this::heard);
  }

  /** Waits until {@link #latest} includes {@code order}, and returns it. */
  @Internal
  public Catalog await(long order) {
    Catalog here = latest();
    return here.order() < order ? heard(mirror.awaitOrder(OrderId.of(order))) : here;
  }

  private Catalog heard(CompletableFuture<Mirror.View> view) {
    return index.catalog(StoreErrors.await(view, PATIENCE));
  }

  /**
   * A state that includes everything up to {@code order}. Does not ask the store if the local copy
   * does.
   *
   * @throws EcsException if there is no such order ID yet
   */
  public Catalog atLeast(long order) {
    Catalog here = latest();
    Catalog seen = here.order() < order ? current() : here;
    if (seen.order() < order) {
      throw EcsException.invalid(
          "There is no order ID %d yet, the last is %d.", order, seen.order());
    }
    return seen;
  }

  /**
   * The state as it was at {@code order}. Its reads ask the store.
   *
   * @throws OrdinalException if the store does not retain it
   */
  public Catalog at(long order) {
    ReadView past = client.snapshot(Consistency.at(OrderId.of(order)));
    var _ = past.get(Keys.ROOT);
    return new CatalogRows(past, latest());
  }

  /** Passes on each event of the mirror, once {@link #latest} includes it. It must not block. */
  @Internal
  public void listenToRows(Consumer<MirrorEvent> listener) {
    listeners.add(listener);
  }

  /** Whether the store still has all changes after {@code order}. */
  @Internal
  public boolean hasAllAfter(long order) {
    RetainedRange retained = client.admin().retention().status().range();
    return order >= retained.floor().value() && order <= current().order();
  }

  /**
   * The local copy, without asking the store. It includes all changes made through this object,
   * except those of the engine and of {@link #taskUpdates}.
   */
  @Override
  public Catalog latest() {
    return index.catalog();
  }

  /** The number of jobs in the local copy. */
  @Internal
  public long jobCount() {
    return index.jobs();
  }

  /** For programs that wait for their own commits, see {@link Mirror#preferLeader}. */
  public void preferLeader() {
    mirror.preferLeader();
  }

  /** Calls {@code listener} after every change. It must not block. */
  public void listen(Runnable listener) {
    listenToRows(_ -> listener.run());
  }

  /**
   * Tells {@code watcher} what each transaction changed, once {@link #latest} includes it. The
   * first call reports {@linkplain Touched#everything everything}. It must not block.
   */
  public void watch(Consumer<Touched> watcher) {
    listeners.watch(watcher);
  }

  /**
   * Waits until the {@linkplain #watch watchers} have caught up with the local copy, and returns
   * its order ID. That also counts commits outside the clusters.
   */
  @Internal
  public long awaitWatchers() {
    return heard(mirror.awaitOrder(OrderId.NONE)).order();
  }

  /** Calls {@code follower}, on its own thread, for each transaction after {@code order}. */
  @Internal
  public Subscription follow(long order, TransitionFollower follower) {
    return client.subscribe(
        OrderId.of(order),
        List.of(Keys.ROOT),
        new ChangeReader(at -> client.snapshot(Consistency.at(at)), documents, follower));
  }

  /**
   * Deletes tasks, instances and services that ended before {@code moment}, and returns their
   * number.
   */
  @Internal
  public int forget(Moment moment) {
    return forget(moment, _ -> _ -> false);
  }

  /** The same, but keeps the tasks that are {@code needed} in a state of the store. */
  @Internal
  public int forget(Moment moment, Function<Catalog, Predicate<EndedTask>> needed) {
    return new Sweep(this, client, needed).forget(moment);
  }

  /**
   * Runs {@code body} and commits its changes. Runs it again if something that it read has changed.
   *
   * @throws EcsException from {@code body}, or if the store does not accept the change
   */
  @Override
  public <T> T change(Function<Draft, T> body) {
    Transacted<T> done;
    try {
      done =
          Attribution.transact(
              client,
              mirror,
              labels,
              view -> body.apply(new Draft(view, documents, labels.get(SCHEDULER_LABEL))));
    } catch (OrdinalException failure) {
      throw StoreErrors.failed(failure);
    }
    Catalog _ = await(StoreErrors.requireCommitted(done.outcome()));
    return done.value();
  }

  /** As {@link #change}, without a result. */
  public void update(Consumer<Draft> change) {
    boolean _ = changeIf(_ -> true, change);
  }

  /**
   * Makes a change if the state that it is based on still holds.
   *
   * @param still whether it holds
   * @return false if it does not; then nothing has changed
   * @throws EcsException as {@link #change}
   */
  public boolean changeIf(Predicate<Catalog> still, Consumer<Draft> change) {
    return change(draft -> {
      boolean isStill = still.test(draft);
      if (isStill) {
        change.accept(draft);
      }
      return isStill;
    });
  }

  /** Stores the progress of many tasks in few transactions. */
  @Internal
  public TaskUpdates taskUpdates() {
    return taskUpdates;
  }

  /**
   * Places tasks on the instances that a scheduler chose in the state {@code seen}.
   *
   * @param together place all or none
   * @return whether all were placed
   */
  public boolean launch(Catalog seen, List<Launch> launches, boolean together) {
    return ENGINE.launch(this, seen, launches, together);
  }

  @Internal
  @Override
  public OrdinalClient client() {
    return client;
  }

  /** The clocks, randomness and threads of the program. */
  @Internal
  public Host host() {
    return client.host();
  }

  @Internal
  public Map<String, String> labels() {
    return labels;
  }

  @Internal
  public QueueHeadRows queueHeads() {
    return queueHeads;
  }

  @Internal
  public LaunchTally tally() {
    return tally;
  }

  /** Waits until the local copy includes the commit. Returns whether all groups were accepted. */
  @Internal
  public boolean isDone(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed(OrderId order, List<GroupOutcome> groups, _) -> {
        Catalog _ = await(order.value());
        yield groups.stream().allMatch(GroupOutcome::isAccepted);
      }
      case Outcome.Refused _, Outcome.TooOld _ -> false;
      case Outcome.Invalid(String why) -> throw StoreErrors.refused(why);
      case Outcome other -> throw StoreErrors.unavailable(other.toString());
    };
  }

  /**
   * The figures of all launches through this object.
   *
   * @param scheduler its name
   * @param cluster the only one that it works in; null: all
   */
  public SchedulerFigures figures(String scheduler, @Nullable String cluster) {
    return tally.figures(scheduler, cluster);
  }

  /** Creates the publisher of a scheduler's figures, and labels its transactions from now on. */
  @Internal
  public Announcement announcement(String scheduler) {
    labels = Map.of(SCHEDULER_LABEL, scheduler);
    return new Announcement(client, scheduler);
  }

  @Override
  public void close() {
    listeners.close();
    if (closesMirror) {
      queueHeads.close();
      mirror.close();
    }
    if (closesClient) {
      client.close();
    }
  }
}
