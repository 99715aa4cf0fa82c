package dev.ordinal.server.rpc.auth;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.proto.admin.v1.ChangeAccessReply;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.ShowAccessReply;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Names;
import dev.ordinal.server.access.RemainingRights;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Revocations;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.access.RuleChange;
import dev.ordinal.server.access.TransactionNeeds;
import dev.ordinal.server.auth.AccessPolicy;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.auth.TrustedKey;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.rpc.call.RpcCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The service {@code ordinal.admin.v1.Access}. Rules are rows, and transactions change them. */
public final class AccessService {
  /** The limit for administrators of a prefix. Every replica keeps all rules in memory. */
  private static final int DELEGATED_RULES_MAX = 10_000;

  private static final long DELEGATED_RULE_BYTES_MAX = 2 << 20;

  /** The most rules that an error names. More would not fit into its trailers. */
  private static final int NAMED_MAX = 3;

  private static final int NAMED_BYTES_MAX = 1_000;

  private final Journal journal;
  private final Authorizer access;

  public AccessService(Journal journal, Authorizer access) {
    this.journal = journal;
    this.access = access;
  }

  public void show(RpcCall<ShowAccessReply> call) {
    Principal who = subject(call);
    call.answerLinearizably(TrafficClass.PAGE, _ -> rulesFor(who));
  }

  private ShowAccessReply rulesFor(Principal who) {
    ShowAccessReply.Builder reply = ShowAccessReply.newBuilder().setIdentity(who.name());
    access.rulesFor(who).forEach((rule, row) -> reply.addRules(AccessCodec.toMessage(rule, row)));
    return reply.build();
  }

  public void change(ChangeAccessRequest request, RpcCall<ChangeAccessReply> call) {
    AccessPolicy policy = access.policy();
    ChangeRequest resolved = new ChangeRequest(request, policy);
    RuleChange change = resolved.change();
    access.requireRights(
        call.caller(), TransactionNeeds.of(Transaction.blind(change.requestedWrites())));
    ChangeAccessReply.Builder reply = report(change).addAllSkippedKeys(resolved.skippedKeys());
    requireAdministrator(change, subject(call));
    if (!request.getForce()) {
      requireNoRemainingRight(change);
    }
    List<Rule> unknown = request.getStrict() ? policy.revoked().unknownIn(change) : List.of();
    if (!unknown.isEmpty()) {
      call.answerLinearizably(
          TrafficClass.PAGE,
          _ -> {
            requireCurrent(policy);
            throw noSuchRule(unknown.getFirst(), subject(call));
          });
      return;
    }
    List<Operation> writes = new ArrayList<>(change.effectiveWrites());
    if (writes.isEmpty()) {
      call.answerLinearizably(TrafficClass.PAGE, order -> unchanged(policy, reply.setOrder(order)));
      return;
    }
    requireRoom(change, subject(call));
    if (!isUnderstoodByAll(change)) {
      call.answerLinearizably(
          TrafficClass.PAGE,
          _ -> {
            throw isUnderstoodByAll(change) ? Errors.rulesChanged() : olderNodes();
          });
      return;
    }
    Revocations revoked = policy.revoked().after(change);
    if (!revoked.equals(policy.revoked())) {
      writes.add(revoked.write());
    }
    call.propose(
        List.of(
            Command.newBuilder().setTransaction(CommandEncoder.encode(Transaction.blind(writes)))),
        outcome -> reply.setOrder(call.expect(Outcome.Committed.class, outcome).order()).build());
  }

  /** A replica below level 0.10 would ignore a grant with the caller's name. */
  private boolean isUnderstoodByAll(RuleChange change) {
    return journal.head().settings().level().isAtLeast(FeatureLevel.V0_10)
        || change.add().keySet().stream()
            .noneMatch(rule -> rule instanceof Rule.Grant grant && grant.pattern().hasIdentity());
  }

  private static RequestFailure olderNodes() {
    return Errors.of(
        ErrorReason.OLDER_NODES,
        "{identity} in a prefix needs feature level 0.10: upgrade and start all replicas first");
  }

  private static Principal subject(RpcCall<?> call) {
    AuthorizedCall caller = call.caller();
    return caller == null ? Principal.NOBODY : caller.who();
  }

  private static ChangeAccessReply.Builder report(RuleChange change) {
    ChangeAccessReply.Builder reply = ChangeAccessReply.newBuilder();
    for (Rule rule : change.alreadyPresent()) {
      reply.addAlreadyPresent(AccessCodec.toMessage(rule, change.add().getOrDefault(rule, "")));
    }
    change.notFound().forEach(rule -> reply.addNotFound(AccessCodec.toMessage(rule, "")));
    return reply;
  }

  private ChangeAccessReply unchanged(AccessPolicy used, ChangeAccessReply.Builder reply) {
    requireCurrent(used);
    return reply.setUnchanged(true).build();
  }

  /** Throws if this replica was behind when it compared a request with {@code used}. */
  private void requireCurrent(AccessPolicy used) {
    if (!access.policy().equals(used)) {
      throw Errors.rulesChanged();
    }
  }

  /** It names only rules that {@code caller} may see. */
  private RequestFailure noSuchRule(Rule unknown, Principal caller) {
    String similar =
        access.rulesFor(caller).keySet().stream()
            .filter(unknown::resembles)
            .limit(NAMED_MAX)
            .map(Rule::words)
            .collect(Collectors.joining(", "));
    String both = "%s (similar: %s)".formatted(unknown.words(), similar);
    return Errors.of(
        ErrorReason.NO_SUCH_RULE,
        "nothing was revoked: no such rule: %s; check 'access list', or use --ignore-missing"
            .formatted(!similar.isEmpty() && fits(both) ? both : unknown.words()));
  }

  private static boolean fits(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length <= NAMED_BYTES_MAX;
  }

  private static void requireAdministrator(RuleChange change, Principal caller) {
    IdentityRights next = new IdentityRights(change.after().keySet());
    if (!next.areEnforced()) {
      return;
    }
    if (!next.haveAdministrator()) {
      throw Errors.noAdministrator();
    }
    String renamed = renamed(caller, change);
    if (renamed != null && !next.of(renamed).allow(RequiredRight.ADMINISTRATOR)) {
      throw Errors.of(
          ErrorReason.NO_ADMINISTRATOR,
          "this would make your identity %s, which is no administrator: give it your role first"
              .formatted(Names.quoted(renamed)));
    }
  }

  /** The new identity of {@code caller}, if the key of its token gets an issuer; else null. */
  private static @Nullable String renamed(Principal caller, RuleChange change) {
    TrustedKey key = caller.key();
    if (key == null || caller.issuer() != null || !change.remove().contains(key.rule())) {
      return null;
    }
    for (Rule rule : change.add().keySet()) {
      if (rule instanceof Rule.Signer signer && signer.name().equals(key.rule().name())) {
        return signer.identityOf(caller.name());
      }
    }
    return null;
  }

  private static void requireNoRemainingRight(RuleChange change) {
    List<String> remaining = RemainingRights.after(change, NAMED_MAX);
    if (remaining.isEmpty()) {
      return;
    }
    String all = String.join("; ", remaining);
    throw Errors.of(
        ErrorReason.RIGHT_REMAINS,
        "nothing was revoked: %s; remove that too, or use 'access revoke --force'"
            .formatted(fits(all) ? all : remaining.getFirst()));
  }

  /** The part of the limits on delegated administrators that {@code rules} use. */
  public static double usedRatio(Set<Rule> rules) {
    return Math.max(
        (double) rules.size() / DELEGATED_RULES_MAX,
        (double) bytesOf(rules) / DELEGATED_RULE_BYTES_MAX);
  }

  private static long bytesOf(Set<Rule> rules) {
    return rules.stream().mapToLong(rule -> rule.key().length()).sum();
  }

  private void requireRoom(RuleChange change, Principal caller) {
    if (access.mayAll(caller) || change.alreadyPresent().size() == change.add().size()) {
      return;
    }
    Set<Rule> rules = change.after().keySet();
    long bytes = bytesOf(rules);
    if (rules.size() > DELEGATED_RULES_MAX || bytes > DELEGATED_RULE_BYTES_MAX) {
      throw Errors.of(
          ErrorReason.TOO_MANY_RULES,
          ("the store would have %d rules of %d bytes; beyond %d rules or %d bytes only an"
                  + " administrator of all keys adds more: revoke some first")
              .formatted(rules.size(), bytes, DELEGATED_RULES_MAX, DELEGATED_RULE_BYTES_MAX));
    }
  }
}
