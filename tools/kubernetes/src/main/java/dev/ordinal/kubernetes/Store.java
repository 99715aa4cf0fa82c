package dev.ordinal.kubernetes;

import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.StoreException;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Ledger;
import dev.ordinal.kubernetes.plan.Ledger.Moment;
import dev.ordinal.kubernetes.plan.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The ledger in Ordinal: a mirror to plan on, and a client to commit with. */
final class Store implements AutoCloseable {
  /** How often a caller plans again after a conflict. */
  static final int ATTEMPTS_MAX = 8;

  /** Below the 10 s for which the API server waits, so that it can report the cause. */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final Supplier<ClientBuilder> builders;
  private final String prefix;
  private final Supplier<String> cluster;
  private final Batcher batcher =
      new Batcher(
          CompletableFuture.delayedExecutor(
              Batcher.WINDOW.toNanos(), TimeUnit.NANOSECONDS, Runnable::run));
  private volatile Connection connection;
  private volatile Consumer<Subject> changed = _ -> {};

  private record Connection(OrdinalClient client, Mirror mirror) {}

  /** {@code cluster} returns the UID of the Kubernetes cluster. */
  Store(Supplier<ClientBuilder> builders, String prefix, Supplier<String> cluster) {
    this.builders = builders;
    this.prefix = prefix;
    this.cluster = cluster;
    this.connection = connect();
  }

  private Connection connect() {
    OrdinalClient client = builders.get().commitTimeout(TIMEOUT).readTimeout(TIMEOUT).build();
    Mirror mirror = client.mirror(List.of(Key.of(prefix)));
    var _ =
        mirror.listen(event -> {
          if (event instanceof MirrorEvent.Changed commit) {
            Ledger ledger = ledger(commit.view());
            commit.changes().forEach(change -> ledger.subjectOf(change.key()).ifPresent(changed));
          }
        });
    return new Connection(client, mirror);
  }

  private Ledger ledger(ReadView view) {
    return new Ledger(prefix, cluster.get(), view);
  }

  /** Reports each subject whose rows change. {@code listener} must not block. */
  void follow(Consumer<Subject> listener) {
    changed = listener;
  }

  /**
   * Starts afresh if the mirror shows another epoch than the store. A store that was formatted
   * again with its old cluster ID repeats its order IDs, and a mirror never follows it back.
   */
  void reconnectIfReplaced() {
    Connection old = connection;
    Moment before = cached().moment();
    Moment now;
    try {
      now = ledger(old.client().snapshot()).moment();
    } catch (StoreException e) {
      throw unreadable(e);
    }
    boolean isLoaded = !before.order().equals(OrderId.NONE);
    if (isLoaded && (now.order().isBefore(before.order()) || !now.epoch().equals(before.epoch()))) {
      reconnect();
    }
  }

  synchronized void reconnect() {
    Connection old = connection;
    connection = connect();
    old.client().close();
  }

  /** The ledger as the mirror has it, without waiting. */
  Ledger cached() {
    return ledger(connection.mirror().peek());
  }

  /** The ledger with every commit so far. */
  Ledger current() {
    try {
      CompletableFuture<Mirror.View> view = connection.mirror().awaitCurrent();
      return ledger(view.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join());
    } catch (CompletionException e) {
      throw unreadable(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private IllegalStateException unreadable(Throwable cause) {
    String why = cause instanceof StoreException ? cause.getMessage() : "no answer";
    return new IllegalStateException("cannot read the store: " + why, cause);
  }

  /** The pods or claims that have an allocation from a pool. */
  List<Subject> holders(Key pool) {
    Ledger ledger = cached();
    try (Stream<Row> rows = connection.client().holders(pool, KeyRange.prefix(prefix))) {
      return rows.flatMap(row -> ledger.subjectOf(row.key()).stream()).toList();
    } catch (StoreException e) {
      throw unreadable(e);
    }
  }

  CompletableFuture<Outcome> commit(Transaction transaction) {
    return connection.client().commitAsync(transaction);
  }

  /** The same, but cheaper and up to {@link Batcher#WINDOW} later. */
  CompletableFuture<Outcome> commitInBatch(Transaction transaction) {
    return batcher.submit(() -> commit(transaction));
  }

  /**
   * Whether the transaction was planned on a ledger that has changed since.
   *
   * @throws dev.ordinal.client.NotCommittedException if it failed for another reason
   */
  static boolean isOutdated(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Refused _, Outcome.TooOld _, Outcome.OutOfRange _ -> true;
      case Outcome.Committed _, Outcome.Invalid _, Outcome.NotAccepted _, Outcome.Unknown _ -> {
        outcome.orThrow();
        yield false;
      }
    };
  }

  @Override
  public void close() {
    connection.client().close();
  }
}
