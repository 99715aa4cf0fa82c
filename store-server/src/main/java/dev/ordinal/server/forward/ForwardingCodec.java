package dev.ordinal.server.forward;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.proto.peer.v1.ForwardedCaller;
import dev.ordinal.proto.peer.v1.ForwardedResult;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.auth.TrustedKey;
import dev.ordinal.server.error.ForwardingErrors;
import dev.ordinal.server.error.RequestFailure;

/** Encodes the authors and the results of forwarded writes. */
final class ForwardingCodec {
  /** The client's call is on another replica, which ends it if it loses its right. */
  private static final AuthorizedCall.Transport ELSEWHERE =
      new AuthorizedCall.Transport() {
        @Override
        public void refuse(RequestFailure why) {}

        @Override
        public boolean isRefused() {
          return false;
        }
      };

  private ForwardingCodec() {}

  static ForwardedCaller encode(AuthorizedCall author) {
    Principal who = author.who();
    ForwardedCaller.Builder caller =
        ForwardedCaller.newBuilder()
            .setIdentity(who.name())
            .setUntilMillis(who.untilMillis())
            .setMethod(author.method());
    TrustedKey key = who.key();
    if (key != null) {
      caller
          .getKeyBuilder()
          .setName(key.rule().name())
          .setIssuer(key.rule().issuer())
          .setRow(key.row());
    }
    return caller.build();
  }

  static AuthorizedCall decode(ForwardedCaller caller) {
    ForwardedCaller.TokenKey key = caller.getKey();
    TrustedKey signer =
        caller.hasKey()
            ? TrustedKey.ofRow(new Rule.Signer(key.getName(), key.getIssuer()), key.getRow())
            : null;
    Principal who = new Principal(caller.getIdentity(), caller.getUntilMillis(), signer);
    return new AuthorizedCall(who, caller.getMethod(), Demand.TRANSACTION, ELSEWHERE);
  }

  static ForwardedResult encode(long id, WriteResult result) {
    ForwardedResult.Builder message = ForwardedResult.newBuilder().setId(id);
    switch (result) {
      case WriteResult.Decided(Outcome outcome, long slot) ->
          message
              .setOutcome(UnsafeByteOperations.unsafeWrap(OutcomeCodec.encode(outcome)))
              .setSlot(slot);
      case WriteResult.Failed(RequestFailure failure) ->
          message.setFailure(ForwardingErrors.encode(failure));
    }
    return message.build();
  }

  /** A result that this version cannot read leaves the write undetermined. */
  static WriteResult decode(ForwardedResult result) {
    try {
      return result.hasFailure()
          ? new WriteResult.Failed(ForwardingErrors.decode(result.getFailure()))
          : new WriteResult.Decided(
              OutcomeCodec.decode(result.getOutcome().toByteArray()), result.getSlot());
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      return new WriteResult.Failed(
          ForwardingErrors.undetermined("the leader's answer cannot be read: " + e.getMessage()));
    }
  }
}
