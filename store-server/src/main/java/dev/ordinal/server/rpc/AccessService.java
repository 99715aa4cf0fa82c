package dev.ordinal.server.rpc;

import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.admin.v1.ChangeAccessReply;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.ShowAccessReply;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.outbound.TrafficClass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The service {@code ordinal.admin.v1.Access}: rules as rows, and changed by transactions. */
final class AccessService {
  private final Authorizer access;

  AccessService(Authorizer access) {
    this.access = access;
  }

  void show(Exchange<ShowAccessReply> call) {
    AuthorizedCall caller = call.caller();
    Subject who = caller == null ? Subject.NOBODY : caller.who();
    call.answerLinearizably(TrafficClass.PAGE, _ -> rulesFor(who));
  }

  private ShowAccessReply rulesFor(Subject who) {
    ShowAccessReply.Builder reply = ShowAccessReply.newBuilder().setIdentity(who.name());
    access.rulesFor(who).forEach((rule, row) -> reply.addRules(AccessCodec.toMessage(rule, row)));
    return reply.build();
  }

  void change(ChangeAccessRequest request, Exchange<ChangeAccessReply> call) {
    Map<Rule, String> rules = new LinkedHashMap<>(access.policy().rows());
    List<Operation> operations = new ArrayList<>();
    for (var message : request.getRemoveList()) {
      Rule rule = AccessCodec.fromMessage(message);
      rules.remove(rule);
      operations.add(new Operation.Delete(rule.key(), true));
    }
    for (var message : request.getAddList()) {
      Rule rule = AccessCodec.fromMessage(message);
      String value = AccessCodec.value(message);
      rules.put(rule, value);
      operations.add(new Operation.Put(rule.key(), Value.of(value), true));
    }
    if (operations.isEmpty()) {
      throw Errors.malformed("the request names no rule to add or to remove");
    }
    Transaction change = Transaction.blind(operations);
    access.requireRightToRules(call.caller(), change);
    List<Integer> older = access.heldUpBy(FeatureLevel.V0_2);
    if (!older.isEmpty()) {
      throw Errors.olderNodes(older, FeatureLevel.V0_2);
    }
    IdentityRights next = new IdentityRights(rules.keySet());
    if (next.areEnforced() && !next.haveAdministrator()) {
      throw Errors.noAdministrator();
    }
    call.propose(
        List.of(Command.newBuilder().setTransaction(CommandEncoder.encode(change))),
        outcome -> {
          long order = call.expect(Outcome.Committed.class, outcome).order();
          return ChangeAccessReply.newBuilder().setOrder(order).build();
        });
  }
}
