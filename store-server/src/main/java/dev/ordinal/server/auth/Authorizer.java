package dev.ordinal.server.auth;

import dev.ordinal.common.TaskIdentity;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Key;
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
import dev.ordinal.server.access.VisibleHolders;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes calls by the access rules that this replica has applied. When the rules change,
 * running calls are checked again, before any client learns of a later commit.
 *
 * <p>Methods named {@code require...} throw {@link RequestFailure}. A null caller is a call that
 * began while the store had no rules.
 */
public final class Authorizer {
  private final Journal journal;
  private final Owners owners;
  private final IdentityQuotas shares;
  private final Map<AuthorizedCall, IdentityQuotas.Reservation> calls = new ConcurrentHashMap<>();
  private volatile AccessPolicy policy;
  private volatile boolean rulesExpected;

  /** Must be created before anything is applied to {@code journal}. */
  public Authorizer(Journal journal, ShareSettings settings) {
    this.journal = journal;
    this.owners = new Owners(journal);
    this.shares =
        new IdentityQuotas(
            journal.holdings(), LeaseBounds.of(journal.head().horizon().limits()), settings);
    this.policy = AccessPolicy.of(journal);
    journal.onRules(this::reload);
  }

  private void reload() {
    policy = AccessPolicy.of(journal);
    review();
  }

  /**
   * Ends the calls that have lost their right, or whose credentials have expired. It skips calls
   * that commit: each transaction is authorized separately, and its author must learn its outcome.
   */
  public void review() {
    for (AuthorizedCall call : calls.keySet()) {
      if (call.demand() != Demand.TRANSACTION && call.demand() != Demand.GRANTED) {
        authorize(call);
      }
    }
  }

  public AccessPolicy policy() {
    return policy;
  }

  /**
   * Whether any rule exists. If not, calls are not authenticated, and transactions are not marked.
   */
  public boolean hasRules() {
    return !policy.isEmpty();
  }

  public void expectRules(boolean expected) {
    rulesExpected = expected;
  }

  /**
   * Whether the store was formatted with an administrator whose rules this replica has not applied
   * yet.
   */
  public boolean awaitsRules() {
    return rulesExpected && !hasRules();
  }

  public boolean isEnforced() {
    return policy.rights().areEnforced();
  }

  /**
   * All rules for an administrator; for others those about themselves, and those about the prefixes
   * that they administer.
   */
  public Map<Rule, String> rulesFor(Principal caller) {
    Principal who = isImpostor(caller) || needsRenewal(caller) ? Principal.NOBODY : caller;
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
          && rights.reach(new RequiredRight(Right.ADMIN, grant.scope()))) {
        roles.add(grant.role());
      }
    }
    Map<Rule, String> told = new LinkedHashMap<>(all);
    told.keySet()
        .removeIf(rule ->
            switch (rule) {
              case Rule.Enforced() -> false;
              case Rule.Signer signer -> !rights.allow(signer.requiredRight());
              case Rule.Member(String role, _) -> !roles.contains(role);
              case Rule.Grant(String role, _, _) -> !roles.contains(role);
            });
    return told;
  }

  private static boolean concerns(Rule.Member member, Principal who) {
    return member.identity().equals(TaskIdentity.grantee(who.name()))
        || member.identity().equals(IdentityRights.EVERYBODY);
  }

  /**
   * Registers {@code call}, so that it ends if it loses its right. Throws if its caller has too
   * many calls.
   */
  public void enter(AuthorizedCall call) {
    calls.put(call, take(call.who(), call.amounts()));
  }

  public void leave(AuthorizedCall call) {
    IdentityQuotas.Reservation held = calls.remove(call);
    if (held != null) {
      held.release();
    }
  }

  /**
   * Reserves a resource that may outlast {@code access on}. It is always counted, but limited only
   * from then on.
   */
  public IdentityQuotas.Reservation take(Principal who, IdentityQuotas.Amounts wanted) {
    return isEnforced() ? shares.reserve(who, wanted) : shares.count(who, wanted);
  }

  /**
   * Reserves {@code wanted} until a command is answered, if access control is on. Throws if the
   * quota is used up.
   */
  public IdentityQuotas.Reservation reserve(
      @Nullable AuthorizedCall caller, IdentityQuotas.Amounts wanted) {
    return isEnforced()
        ? reserve(authenticated(caller), authenticated(caller).who(), wanted)
        : IdentityQuotas.Reservation.NONE;
  }

  /** The same for a call that takes from the share of {@code owner}. */
  public IdentityQuotas.Reservation reserve(
      AuthorizedCall authenticated, Principal owner, IdentityQuotas.Amounts wanted) {
    try {
      return shares.reserve(owner, wanted);
    } catch (RequestFailure e) {
      if (!e.isRetryable()) {
        AuditLog.refused(authenticated.who(), authenticated.method(), e.getMessage());
      }
      throw e;
    }
  }

  /** No share applies while access control is off. */
  public IdentityQuotas.Fullest fullest(IdentityQuotas.Kind kind) {
    return isEnforced() ? shares.fullest(kind) : IdentityQuotas.Fullest.NONE;
  }

  public IdentityQuotas shares() {
    return shares;
  }

  /**
   * Checks the rights that {@code call} needs. If it lacks one, ends the call and returns false.
   */
  public boolean authorize(AuthorizedCall call) {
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
   * False if the call was ended because it lost its right. May throw as {@link #authenticated}
   * does.
   */
  public boolean isStillAllowed(@Nullable AuthorizedCall caller) {
    return !isEnforced() || !authenticated(caller).isRefused();
  }

  /** Whether {@code caller} has the right to read {@code key}. */
  public boolean mayRead(@Nullable AuthorizedCall caller, Key key) {
    return !isEnforced()
        || policy
            .rights()
            .of(authenticated(caller).who().name())
            .allow(RequiredRight.of(Right.READ, key));
  }

  /** What {@code caller} may see of the outcome of its transaction. */
  public Outcome shownTo(@Nullable AuthorizedCall caller, Outcome outcome) {
    String identity = caller == null ? IdentityRights.EVERYBODY : caller.who().name();
    return isEnforced() ? VisibleHolders.in(outcome, policy.rights().of(identity)) : outcome;
  }

  /** Whether {@code caller} may see who committed a record. */
  public boolean maySeeCallers(@Nullable AuthorizedCall caller) {
    return caller == null ? !isEnforced() : mayAll(caller.who());
  }

  /** Writes the audit line, and returns the error for the caller. */
  private RequestFailure denied(AuthorizedCall call, String why) {
    AuditLog.refused(call.who(), call.method(), why);
    Principal who = call.who();
    if (needsRenewal(who)) {
      return Errors.renewalNeeded("%s is refused: %s".formatted(who.name(), why));
    }
    if (who.refusal() != null) {
      return Errors.badCertificate(who.refusal());
    }
    return who.isNobody() ? Errors.noIdentity(why) : Errors.denied(who.name(), why);
  }

  /** Whether {@code who} may get through again with a newer certificate or token. */
  public boolean needsRenewal(Principal who) {
    return who.hasExpired() || hasLostKey(who);
  }

  private boolean hasLostKey(Principal who) {
    TrustedKey key = who.key();
    return key != null && !key.equals(policy.keys().get(key.rule()));
  }

  private @Nullable String objection(Principal who, Collection<RequiredRight> needs) {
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
  private boolean isImpostor(Principal who) {
    return who.issuer() == null && policy.rights().issuerOf(who.name()) != null;
  }

  /**
   * Throws a retryable error for a call that began before this replica had rules, and so was not
   * authenticated. A new replica applies old rules late.
   */
  private static AuthorizedCall authenticated(@Nullable AuthorizedCall caller) {
    if (caller == null) {
      throw Errors.rulesChanged();
    }
    return caller;
  }

  /** Throws unless the author has all rights that {@code transaction} needs. */
  public void requireRight(@Nullable AuthorizedCall author, Transaction transaction) {
    if (!isEnforced()) {
      return;
    }
    AuthorizedCall authenticated = authenticated(author);
    requireNeeds(authenticated, TransactionNeeds.of(transaction));
    if (transaction.origin().hasSession()) {
      requireSession(authenticated, transaction.origin().session());
    }
  }

  /** Throws unless the author has these rights, and may use these leases. */
  public void requireRights(@Nullable AuthorizedCall author, TransactionNeeds needs) {
    if (isEnforced()) {
      requireNeeds(authenticated(author), needs);
    }
  }

  private void requireNeeds(AuthorizedCall author, TransactionNeeds needs) {
    String objection = objection(author.who(), needs.needs());
    if (objection != null) {
      throw denied(author, objection);
    }
    requireLeases(author, needs.leases());
  }

  /** Throws if {@code session} belongs to another identity, or does not exist here yet. */
  public void requireSession(@Nullable AuthorizedCall caller, long session) {
    if (!isEnforced() || mayAll(authenticated(caller).who())) {
      return;
    }
    AuthorizedCall authenticated = authenticated(caller);
    long opened = journal.head().sessionsOpened();
    if (session > opened) {
      throw Errors.sessionAhead(session, opened);
    }
    if (owners.isSessionOfAnother(authenticated.who(), session)) {
      throw denied(authenticated, "session %d is not its own".formatted(session));
    }
  }

  /** Throws if one of {@code leases} belongs to another identity. */
  public void requireLeases(@Nullable AuthorizedCall caller, Collection<Long> leases) {
    if (leases.isEmpty() || !isEnforced() || mayAll(authenticated(caller).who())) {
      return;
    }
    AuthorizedCall authenticated = authenticated(caller);
    Principal who = authenticated.who();
    Rights rights = policy.rights().of(who.name());
    for (long lease : leases) {
      if (!owners.mayUse(who.name(), rights, lease)) {
        throw denied(authenticated, "lease %d is not its own".formatted(lease));
      }
    }
  }

  /** Returns {@code session} with {@code caller} recorded as its owner. */
  public OpenSession owned(@Nullable AuthorizedCall caller, OpenSession session) {
    if (!isEnforced()) {
      return session;
    }
    String identity = authenticated(caller).who().name();
    return session.toBuilder().setName(Ownership.sessionName(identity, session.getName())).build();
  }

  /**
   * The identity that will own {@code lease} after {@code caller} grants it; null for none. Throws
   * if another identity owns it.
   */
  public @Nullable String grantor(@Nullable AuthorizedCall caller, long lease) {
    requireLeases(caller, List.of(lease));
    return lease < 1 || !isEnforced() ? null : authenticated(caller).who().name();
  }

  public boolean isLeaseOf(String identity, long lease) {
    return owners.isLeaseOf(identity, lease);
  }

  /** True for administrators, and for everybody while access control is off. */
  public boolean mayAll(Principal who) {
    return !isEnforced() || policy.rights().of(who.name()).allow(RequiredRight.ADMINISTRATOR);
  }
}
