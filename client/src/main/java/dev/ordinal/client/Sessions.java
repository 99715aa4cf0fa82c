package dev.ordinal.client;

import dev.ordinal.proto.store.v1.CloseSessionReply;
import dev.ordinal.proto.store.v1.CloseSessionRequest;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the session for new transactions, and opens it on first use. Confined to the event loop.
 */
final class Sessions {
  /** How long closing the client waits for the session to close. */
  private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

  private static final Duration TTL = Duration.ofMinutes(5);

  private final Calls calls;
  private final String name;
  private @Nullable Session session;
  private boolean opening;
  private HistoryId history = HistoryId.ANY;

  Sessions(Calls calls, String name) {
    this.calls = calls;
    this.name = name;
  }

  /** The current session, or null if one must be opened first. */
  @Nullable Session current() {
    return session == null || session.isRetired() ? null : session;
  }

  /** Opens a session unless that is in progress. One of the callbacks then runs on the loop. */
  void open(Runnable onOpened, Consumer<OrdinalException> onFailed) {
    if (opening) {
      return;
    }
    opening = true;
    OpenSessionRequest request =
        OpenSessionRequest.newBuilder()
            .setSession(
                OpenSession.newBuilder()
                    .setTtlMillis(TTL.toMillis())
                    .setName(name)
                    .setNonce(calls.host().random().nextLong()))
            .build();
    var unused =
        calls
            .call(StoreGrpc.getOpenSessionMethod(), request, Calls.Route.LEADER)
            .whenComplete((reply, failure) -> {
              opening = false;
              if (reply != null) {
                notice(new HistoryId(reply.getHistory()));
                session = new Session(reply.getSession());
                onOpened.run();
              } else {
                onFailed.accept(OrdinalException.of(failure));
              }
            });
  }

  /** A restored store has lost the session, so a client that only commits learns of it here. */
  private void notice(HistoryId present) {
    if (!history.equals(HistoryId.ANY) && !history.equals(present)) {
      LOG.atWarn().log(OrdinalException.historyChanged(history, present, null).getMessage());
    }
    history = present;
  }

  /** Closes the session if all its outcomes are known. The future completes even if that fails. */
  CompletableFuture<Void> close() {
    Session last = current();
    if (last == null) {
      return CompletableFuture.completedFuture(null);
    }
    last.retire();
    CloseSessionRequest request = CloseSessionRequest.newBuilder().setSession(last.id()).build();
    return calls
        .call(StoreGrpc.getCloseSessionMethod(), request, Calls.Route.LEADER)
        .completeOnTimeout(
            CloseSessionReply.getDefaultInstance(), CLOSE_MAX.toNanos(), TimeUnit.NANOSECONDS)
        .handle((reply, failure) -> null);
  }
}
