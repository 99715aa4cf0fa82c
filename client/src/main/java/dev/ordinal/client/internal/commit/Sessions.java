package dev.ordinal.client.internal.commit;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.CommitAnswer;
import dev.ordinal.client.internal.call.Detours;
import dev.ordinal.client.internal.call.StoreIdentity;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.proto.store.v1.CloseSessionReply;
import dev.ordinal.proto.store.v1.CloseSessionRequest;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.QueryOutcomeReply;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the session for new transactions, and opens it on first use. Confined to the event loop.
 */
public final class Sessions {
  /** How long closing the client waits for the session to close. */
  private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

  private static final Duration TTL = Duration.ofMinutes(5);

  private final Calls calls;
  private final StoreIdentity store;
  private final String name;
  private volatile @Nullable Session session;

  /** The highest ID of its sessions in stores before that of {@link #session}. */
  private volatile long formerThrough;

  private boolean opening;
  private HistoryId history = HistoryId.ANY;

  Sessions(Calls calls, StoreIdentity store, String name) {
    this.store = store;
    this.calls = calls;
    this.name = name;
  }

  /** The current session, or null if one must be opened first. */
  @Nullable Session current() {
    return session == null || session.isRetired() || isOfFormerStore(session) ? null : session;
  }

  /** Each store counts its own sessions, so its successor may give that ID to another client. */
  boolean isOfFormerStore(@Nullable Session one) {
    return one != null && one.generation() != store.generation();
  }

  /** What the answer to a query says about {@code of}. Any thread may call it. */
  public Optional<Outcome> outcome(TransactionId of, QueryOutcomeReply reply) {
    if (of.session() > 0 && of.session() <= formerThrough()) {
      return Optional.of(new Outcome.Unknown(Optional.of(of), "the store was replaced"));
    }
    if (!reply.hasOutcome()) {
      return Optional.empty();
    }
    CommitAnswer answer = OutcomeCodec.answer(reply.getOutcome());
    if (answer instanceof CommitAnswer.Final known) {
      return Optional.of(known.outcome());
    }
    String reason =
        answer instanceof CommitAnswer.SessionLost lost ? lost.reason() : answer.toString();
    return Optional.of(new Outcome.Unknown(Optional.of(of), reason));
  }

  private long formerThrough() {
    Session last = session;
    return last != null && isOfFormerStore(last)
        ? Math.max(formerThrough, last.id())
        : formerThrough;
  }

  /** Whether another attempt to open a session would fail in the same way. */
  static boolean isFinal(OrdinalException cause) {
    return cause.kind() == OrdinalException.Kind.INVALID
        || cause.kind() == OrdinalException.Kind.REFUSED
        || Detours.caused(cause);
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
    var _ =
        calls
            .call(StoreGrpc.getOpenSessionMethod(), request, Calls.Route.LEADER)
            .whenComplete((reply, failure) -> {
              opening = false;
              if (reply != null) {
                notice(new HistoryId(reply.getHistory()));
                formerThrough = formerThrough();
                session = new Session(reply.getSession(), store.generation());
                onOpened.run();
              } else {
                onFailed.accept(Errors.of(failure));
              }
            });
  }

  /** A restored store has lost the session, so a client that only commits learns of it here. */
  private void notice(HistoryId present) {
    if (!history.equals(HistoryId.ANY) && !history.equals(present)) {
      LOG.atWarn().log(Errors.historyChanged(history, present, null).getMessage());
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
