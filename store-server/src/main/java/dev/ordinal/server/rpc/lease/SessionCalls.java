package dev.ordinal.server.rpc.lease;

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
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.rpc.call.RpcCall;
import java.util.List;

/** OpenSession, CloseSession and QueryOutcome. */
public final class SessionCalls {
  private final Journal journal;
  private final Authorizer access;

  public SessionCalls(Journal journal, Authorizer access) {
    this.journal = journal;
    this.access = access;
  }

  public void open(OpenSessionRequest request, RpcCall<OpenSessionReply> call) {
    OpenSession session = access.owned(call.caller(), request.getSession());
    call.propose(
        List.of(Command.newBuilder().setOpenSession(session)),
        IdentityQuotas.Amounts.of(IdentityQuotas.Kind.SESSIONS, 1)
            .and(IdentityQuotas.Kind.SESSION_BYTES, session.getName().length()),
        outcome -> {
          long id = call.expect(Outcome.SessionOpened.class, outcome).session();
          return OpenSessionReply.newBuilder().setSession(id).setHistory(call.history()).build();
        });
  }

  /** Closing a session that is not open succeeds. */
  public void close(CloseSessionRequest request, RpcCall<CloseSessionReply> call) {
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
   * A linearizable lookup: it sees every outcome decided before the call. It does not see a
   * transaction that is still in flight.
   */
  public void query(QueryOutcomeRequest request, RpcCall<QueryOutcomeReply> call) {
    call.answerLinearizably(
        TrafficClass.INTERACTIVE,
        order -> {
          access.requireSession(call.caller(), request.getSession());
          QueryOutcomeReply.Builder answer = QueryOutcomeReply.newBuilder().setCurrentOrder(order);
          Outcome outcome = journal.outcome(request.getSession(), request.getSequence());
          if (outcome != null) {
            answer.setOutcome(OutcomeCodec.toMessage(access.shownTo(call.caller(), outcome)));
          }
          return answer.build();
        });
  }
}
