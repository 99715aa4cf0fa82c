package dev.ordinal.server.rpc;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.access.Rights;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.access.TransactionNeeds;
import dev.ordinal.server.leader.FeatureGate;
import dev.ordinal.server.replica.Progress;
import dev.ordinal.server.wire.CommitFrames;
import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The judge of every call, by the rules that this replica has applied. Calls under way are judged
 * again when the rules change, before anyone hears of what committed after the change.
 */
public final class Authorizer {
  private final Journal journal;
  private final Function<FeatureLevel, List<Integer>> nodesLacking;
  private final Owners owners;
  private final Quotas shares;
  private final Map<AuthorizedCall, Quotas.Reservation> calls = new ConcurrentHashMap<>();
  private volatile AccessPolicy policy;
  private volatile boolean rulesExpected;

  /**
   * Comes before anything is applied to {@code journal}.
   *
   * @param nodesLacking see {@link FeatureGate#nodesLacking}
   */
  public Authorizer(Journal journal, Function<FeatureLevel, List<Integer>> nodesLacking) {
    this.journal = journal;
    this.nodesLacking = nodesLacking;
    this.owners = new Owners(journal);
    this.shares = new Quotas(journal::holdingOf);
    this.policy = AccessPolicy.of(journal);
    journal.onRules(this::reload);
  }

  private void reload() {
    policy = AccessPolicy.of(journal);
    review();
  }

  /**
   * Ends the calls whose callers have lost their right, or whose proof has expired. Not those that
   * commit: each transaction is judged by itself, and its author must hear what became of it.
   */
  public void review() {
    for (AuthorizedCall call : calls.keySet()) {
      if (call.demand() != Demand.TRANSACTION && call.demand() != Demand.GRANTED) {
        judge(call);
      }
    }
  }

  AccessPolicy policy() {
    return policy;
  }

  /** Without any rule, nothing is asked of callers, and commits carry nothing more. */
  public boolean hasRules() {
    return !policy.isEmpty();
  }

  /** The nodes for which a rule that needs {@code level} has to wait. */
  List<Integer> heldUpBy(FeatureLevel level) {
    return nodesLacking.apply(level);
  }

  void expectRules(boolean expected) {
    rulesExpected = expected;
  }

  /** Whether the store was formatted with an administrator, whose rules have yet to come here. */
  boolean awaitsRules() {
    return rulesExpected && !hasRules();
  }

  boolean isEnforced() {
    return policy.rights().areEnforced();
  }

  /**
   * All rules for an administrator; for others those about themselves, and those about the prefixes
   * that they administer.
   */
  Map<Rule, String> rulesFor(Subject caller) {
    Subject who = isImpostor(caller) || needsRenewal(caller) ? Subject.NOBODY : caller;
    Map<Rule, String> all = policy.rows();
    if (mayAll(who)) {
      return all;
    }
    Rights rights = policy.rights().of(who.name());
    Set<String> roles = new TreeSet<>();
    for (Rule rule : all.keySet()) {
      if (rule instanceof Rule.Member member && concerns(member, who)) {
        roles.add(member.role());
      } else if (rule instanceof Rule.Grant grant
          && rights.reach(new RequiredRight(Right.ADMIN, KeyRange.under(grant.prefix())))) {
        roles.add(grant.role());
      }
    }
    Map<Rule, String> told = new LinkedHashMap<>(all);
    told.keySet()
        .removeIf(rule ->
            switch (rule) {
              case Rule.Enforced() -> false;
              case Rule.Signer _ -> true;
              case Rule.Member(String role, _) -> !roles.contains(role);
              case Rule.Grant(String role, _, _) -> !roles.contains(role);
            });
    return told;
  }

  private static boolean concerns(Rule.Member member, Subject who) {
    return member.identity().equals(who.name())
        || member.identity().equals(IdentityRights.EVERYBODY);
  }

  /**
   * From now on {@code call} ends when it loses its right. Throws what the caller is told if it has
   * too many others under way.
   */
  void enter(AuthorizedCall call) {
    calls.put(call, take(call.who(), call.amounts()));
  }

  void leave(AuthorizedCall call) {
    Quotas.Reservation held = calls.remove(call);
    if (held != null) {
      held.release();
    }
  }

  /**
   * For what may outlast {@code access on}: it is always counted, and refused only from then on.
   */
  Quotas.Reservation take(Subject who, Quotas.Amounts wanted) {
    return isEnforced() ? shares.reserve(who, wanted) : shares.count(who, wanted);
  }

  /**
   * Reserves {@code wanted} for a command until that is answered, if rights are judged. Throws what
   * the caller is told if its share has no room.
   */
  Quotas.Reservation reserve(@Nullable AuthorizedCall caller, Quotas.Amounts wanted) {
    return isEnforced()
        ? reserve(judged(caller), judged(caller).who(), wanted)
        : Quotas.Reservation.NONE;
  }

  /** The same for a call that takes from the share of {@code owner}. */
  Quotas.Reservation reserve(AuthorizedCall judged, Subject owner, Quotas.Amounts wanted) {
    try {
      return shares.reserve(owner, wanted);
    } catch (StatusRuntimeException e) {
      if (!Errors.isTemporary(e)) {
        Audit.refused(judged.who(), judged.method(), e.getStatus().getDescription());
      }
      throw e;
    }
  }

  Quotas shares() {
    return shares;
  }

  /** Whether the call goes on; if not, its caller has been told why. */
  boolean judge(AuthorizedCall call) {
    if (call.isRefused()) {
      return false;
    }
    if (!isEnforced() || call.demand() == Demand.NOTHING) {
      return true;
    }
    String objection = objection(call.who(), call.needs());
    if (objection == null) {
      return true;
    }
    call.refuse(denied(call, objection));
    return false;
  }

  /**
   * False: the caller has lost its right, and was told. Throws as {@link #judged} does, if rights
   * are judged by now.
   */
  boolean mayGoOn(@Nullable AuthorizedCall caller) {
    return !isEnforced() || !judged(caller).isRefused();
  }

  /** Whether {@code caller} has the right to read {@code key}. */
  boolean mayRead(@Nullable AuthorizedCall caller, Key key) {
    return !isEnforced()
        || policy.rights().of(judged(caller).who().name()).allow(RequiredRight.of(Right.READ, key));
  }

  /** What the caller is told, and a line for those who look after the store. */
  private StatusRuntimeException denied(AuthorizedCall call, String why) {
    Audit.refused(call.who(), call.method(), why);
    Subject who = call.who();
    return needsRenewal(who)
        ? Errors.renewalNeeded("%s is refused: %s".formatted(who.name(), why))
        : Errors.denied(who, why);
  }

  /** Whether {@code who} may get through again with a newer certificate or token. */
  boolean needsRenewal(Subject who) {
    return who.hasExpired() || hasLostKey(who);
  }

  private boolean hasLostKey(Subject who) {
    TrustedKey key = who.key();
    return key != null && !key.equals(policy.keys().get(key.rule()));
  }

  private @Nullable String objection(Subject who, List<RequiredRight> needs) {
    if (who.hasExpired()) {
      return who.key() == null ? "its certificate has expired" : "its token has expired";
    }
    if (hasLostKey(who)) {
      return "the key that signed its token was removed or replaced";
    }
    if (isImpostor(who)) {
      return "only a token of that issuer proves this identity";
    }
    Rights rights = policy.rights().of(who.name());
    if (rights.isEmpty()) {
      return "it has no right at all";
    }
    RequiredRight lacking = rights.lacking(needs);
    return lacking == null ? null : "it may not " + lacking;
  }

  /**
   * Whether a certificate, or a key without an issuer, gives it the name of an issuer's subject.
   */
  private boolean isImpostor(Subject who) {
    return who.issuer() == null && policy.rights().issuerOf(who.name()) != null;
  }

  /**
   * The command of a commit that is about to be judged. It takes no effect if the rules change
   * before it does.
   */
  Payload judgedNow(Payload commit, Progress progress) {
    return hasRules() ? CommitFrames.judgedAt(commit, progress.order()) : commit;
  }

  /**
   * Throws what a caller is told who came before there were rules here, when nobody asked for its
   * name: a replica that is new hears of old rules late.
   */
  private static AuthorizedCall judged(@Nullable AuthorizedCall caller) {
    if (caller == null) {
      throw Errors.rulesChanged();
    }
    return caller;
  }

  /** Throws what the author is told if {@code transaction} asks for more than it may. */
  void requireRight(@Nullable AuthorizedCall author, Transaction transaction) {
    if (!isEnforced()) {
      return;
    }
    AuthorizedCall judged = judged(author);
    requireNeeds(judged, TransactionNeeds.of(transaction));
    if (transaction.origin().hasSession()) {
      requireSession(judged, transaction.origin().session());
    }
  }

  /** Throws what the author is told if it may not make {@code change} of rules. */
  void requireRightToRules(@Nullable AuthorizedCall author, Transaction change) {
    if (isEnforced()) {
      requireNeeds(judged(author), TransactionNeeds.of(change));
    }
  }

  private void requireNeeds(AuthorizedCall author, TransactionNeeds needs) {
    String objection = objection(author.who(), needs.needs());
    if (objection != null) {
      throw denied(author, objection);
    }
    requireLeases(author, needs.leases());
  }

  /** Throws what the caller is told if {@code session} is another's, or may become that. */
  void requireSession(@Nullable AuthorizedCall caller, long session) {
    if (!isEnforced() || mayAll(judged(caller).who())) {
      return;
    }
    AuthorizedCall judged = judged(caller);
    long opened = journal.head().sessionsOpened();
    if (session > opened) {
      throw Errors.sessionAhead(session, opened);
    }
    if (owners.isSessionOfAnother(judged.who(), session)) {
      throw denied(judged, "session %d is not its own".formatted(session));
    }
  }

  /** Throws what the caller is told if one of {@code leases} is another's. */
  void requireLeases(@Nullable AuthorizedCall caller, Collection<Long> leases) {
    if (leases.isEmpty() || !isEnforced() || mayAll(judged(caller).who())) {
      return;
    }
    AuthorizedCall judged = judged(caller);
    Subject who = judged.who();
    Rights rights = policy.rights().of(who.name());
    for (long lease : leases) {
      LeaseImage foreign = owners.leaseNotOf(who.name(), lease);
      if (foreign != null && !mayEnd(rights, foreign)) {
        throw denied(judged, "lease %d is not its own".formatted(lease));
      }
    }
  }

  /** One from before rights were judged is for those who may write all that ends with it. */
  private static boolean mayEnd(Rights rights, LeaseImage lease) {
    return Stream.concat(lease.keys().stream(), lease.claims().keySet().stream())
        .allMatch(
            key -> !Ownership.isLeaseKey(key) && rights.allow(RequiredRight.of(Right.WRITE, key)));
  }

  /** The session that {@code caller} opens, as its own. */
  OpenSession owned(@Nullable AuthorizedCall caller, OpenSession session) {
    if (!isEnforced()) {
      return session;
    }
    String identity = judged(caller).who().name();
    return session.toBuilder().setName(Ownership.sessionName(identity, session.getName())).build();
  }

  /**
   * The identity that owns {@code lease} once {@code caller} has granted it; null: nobody. Throws
   * what the caller is told if it is another's.
   */
  @Nullable String grantor(@Nullable AuthorizedCall caller, long lease) {
    requireLeases(caller, List.of(lease));
    return lease < 1 || !isEnforced() ? null : judged(caller).who().name();
  }

  boolean isLeaseOf(String identity, long lease) {
    return owners.isLeaseOf(identity, lease);
  }

  /** Administrators may, and everybody where rights are not judged. */
  boolean mayAll(Subject who) {
    return !isEnforced() || policy.rights().of(who.name()).allow(RequiredRight.ADMINISTRATOR);
  }
}
