package dev.ordinal.client.internal.transact;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.mirror.LocalMirror;
import dev.ordinal.client.internal.read.ContendedKeys;
import dev.ordinal.client.internal.read.StoreSnapshot;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The views that the bodies of one client's transactions read. */
public final class ViewSources {
  private final Calls calls;
  private final ContendedKeys contended;

  public ViewSources(Calls calls, ContendedKeys contended) {
    this.calls = calls;
    this.contended = contended;
  }

  /** Snapshots at the leader, whose first read may queue for a hot key. */
  public Transactor.Views ofStore() {
    return new Transactor.Views() {
      @Override
      public ReadView current() {
        return StoreSnapshot.toChange(calls, contended);
      }

      @Override
      public ReadView current(Collection<Key> keys) {
        StoreSnapshot snapshot = StoreSnapshot.toChange(calls, contended);
        return keys.size() <= ContendedKeys.READ_MAX ? snapshot.having(keys) : snapshot;
      }
    };
  }

  /** The views of {@code mirror}, with the store behind them for the keys that it lacks. */
  public Transactor.Views of(Mirror mirror) {
    if (mirror instanceof LocalMirror local && local.hasOnlyKeys()) {
      throw new IllegalArgumentException(
          "transact needs values, which a mirror of keys lacks; use mirror(prefixes), or none");
    }
    return new Transactor.Views() {
      @Override
      public ReadView current() {
        return caughtUp(mirror);
      }

      @Override
      public Optional<ReadView> cached() {
        Mirror.View view = mirror.peek();
        return view.order().equals(OrderId.NONE)
            ? Optional.empty()
            : Optional.of(ReadThroughView.of(view, calls));
      }
    };
  }

  /** A current view of the mirror, or of the store if the mirror lags or this is its thread. */
  private ReadView caughtUp(Mirror mirror) {
    ReadView asked = new StoreSnapshot(calls, Consistency.linearizable(), Calls.Route.LEADER);
    if (mirror instanceof LocalMirror local && local.inOwnThread()) {
      return asked;
    }
    long timeout = calls.timeout().dividedBy(2).toNanos();
    CompletableFuture<Mirror.View> caughtUp = mirror.awaitCurrent();
    try {
      return calls.await(() ->
          caughtUp
              .thenApply(view -> ReadThroughView.of(view, calls))
              .completeOnTimeout(asked, timeout, TimeUnit.NANOSECONDS));
    } catch (OrdinalException e) {
      if (e.kind() == OrdinalException.Kind.TIMED_OUT) {
        return asked; // No replica serves the mirror, but reads may still work.
      }
      throw e;
    } finally {
      caughtUp.cancel(false);
    }
  }
}
