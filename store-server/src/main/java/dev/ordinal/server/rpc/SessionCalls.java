package dev.ordinal.server.rpc;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.proto.store.v1.CloseSession;
import dev.ordinal.proto.store.v1.CloseSessionReply;
import dev.ordinal.proto.store.v1.CloseSessionRequest;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionReply;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.QueryOutcomeReply;
import dev.ordinal.proto.store.v1.QueryOutcomeRequest;
import dev.ordinal.server.outbound.TrafficClass;
import java.util.List;

/** OpenSession, CloseSession and QueryOutcome. */
final class SessionCalls {
  private final Journal journal;
  private final Authorizer access;

  SessionCalls(Journal journal, Authorizer access) {
    this.journal = journal;
    this.access = access;
  }

  void open(OpenSessionRequest request, Exchange<OpenSessionReply> call) {
    OpenSession session = access.owned(call.caller(), request.getSession());
    call.propose(
        List.of(Command.newBuilder().setOpenSession(session)),
        Quotas.Amounts.of(Quotas.Kind.SESSIONS, 1)
            .and(Quotas.Kind.SESSION_BYTES, session.getName().length()),
        outcome -> {
          long id = call.expect(Outcome.SessionOpened.class, outcome).session();
          return OpenSessionReply.newBuilder().setSession(id).setHistory(call.history()).build();
        });
  }

  /** A session that is not open is as good as closed. */
  void close(CloseSessionRequest request, Exchange<CloseSessionReply> call) {
    access.requireSession(call.caller(), request.getSession());
    CloseSession close = CloseSession.newBuilder().setSession(request.getSession()).build();
    call.propose(
        List.of(Command.newBuilder().setCloseSession(close)),
        outcome -> {
          if (!(outcome instanceof Outcome.SessionUnknown)) {
            call.expect(Outcome.SessionClosed.class, outcome);
          }
          return CloseSessionReply.getDefaultInstance();
        });
  }

  /**
   * Answered after a linearizable read began: whatever was decided by then is known. What is still
   * under way, in a queue or on the network, is not.
   */
  void query(QueryOutcomeRequest request, Exchange<QueryOutcomeReply> call) {
    call.answerLinearizably(
        TrafficClass.NEWS,
        order -> {
          access.requireSession(call.caller(), request.getSession());
          QueryOutcomeReply.Builder answer = QueryOutcomeReply.newBuilder().setCurrentOrder(order);
          Outcome outcome = journal.outcome(request.getSession(), request.getSequence());
          if (outcome != null) {
            answer.setOutcome(OutcomeCodec.toMessage(outcome));
          }
          return answer.build();
        });
  }
}
