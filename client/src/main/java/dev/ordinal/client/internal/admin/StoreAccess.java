package dev.ordinal.client.internal.admin;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.AccessChange;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.AccessRules;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.common.GrantPrefix;
import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.ChangeAccessReply;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.Enforced;
import dev.ordinal.proto.admin.v1.Grant;
import dev.ordinal.proto.admin.v1.IssuerKey;
import dev.ordinal.proto.admin.v1.Membership;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.admin.v1.ShowAccessReply;
import dev.ordinal.proto.admin.v1.ShowAccessRequest;
import dev.ordinal.proto.admin.v1.TokenKey;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.util.List;
import java.util.Optional;

/** Implements {@link AccessControl}: reads go to any replica, changes to the leader. */
final class StoreAccess implements AccessControl {

  /** Its replicas take {@code {identity}} in a prefix for plain text. */
  private static final String LEVEL_WITHOUT_IDENTITY = "0.9";

  private final Calls calls;

  /** The store's level never falls. */
  private volatile boolean fillsIdentity;

  StoreAccess(Calls calls) {
    this.calls = calls;
  }

  @Override
  public AccessRules rules() {
    ShowAccessReply reply =
        calls.ask(
            AccessGrpc.getShowMethod(), ShowAccessRequest.getDefaultInstance(), Calls.Route.ANY);
    List<AccessRule> rules = known(reply.getRulesList());
    boolean isText =
        rules.stream().anyMatch(StoreAccess::hasIdentity) && !fillsIdentity(Calls.Route.ANY);
    return new AccessRules(
        reply.getIdentity(), isText ? rules.stream().map(StoreAccess::quoted).toList() : rules);
  }

  private static boolean hasIdentity(AccessRule rule) {
    return rule instanceof AccessRule.Grant(_, _, Key prefix)
        && prefix != null
        && GrantPrefix.parse(prefix.toBytes()).hasIdentity();
  }

  private static AccessRule quoted(AccessRule rule) {
    return rule instanceof AccessRule.Grant(String role, AccessRule.Right right, Key prefix)
            && prefix != null
            && hasIdentity(rule)
        ? new AccessRule.Grant(role, right, Key.of(GrantPrefix.quoted(prefix.toBytes())))
        : rule;
  }

  /** A caller that may not ask has no right at all, so the answer makes no difference to it. */
  private boolean fillsIdentity(Calls.Route route) {
    if (!fillsIdentity) {
      try {
        StatusReply status =
            calls.ask(StoreGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), route);
        if (status.getFeatureLevel().equals(LEVEL_WITHOUT_IDENTITY)) {
          return false;
        }
        fillsIdentity = true;
      } catch (OrdinalException e) {
        if (e.kind() != OrdinalException.Kind.REFUSED) {
          throw e;
        }
      }
    }
    return true;
  }

  @Override
  public AccessChange change(List<? extends AccessRule> add, List<? extends AccessRule> remove) {
    return send(request(add, remove));
  }

  @Override
  public AccessChange force(List<? extends AccessRule> add, List<? extends AccessRule> remove) {
    return send(request(add, remove).setForce(true));
  }

  @Override
  public AccessChange revoke(List<? extends AccessRule> rules, boolean force) {
    return send(request(List.of(), rules).setForce(force).setStrict(true));
  }

  private ChangeAccessRequest.Builder request(
      List<? extends AccessRule> add, List<? extends AccessRule> remove) {
    if (add.stream().anyMatch(StoreAccess::hasIdentity) && !fillsIdentity(Calls.Route.LEADER)) {
      throw new OrdinalException(
          OrdinalException.Kind.REFUSED,
          "{identity} in a prefix needs feature level 0.10: upgrade and start all replicas first");
    }
    return ChangeAccessRequest.newBuilder()
        .addAllAdd(add.stream().map(StoreAccess::message).toList())
        .addAllRemove(remove.stream().map(StoreAccess::message).toList());
  }

  private AccessChange send(ChangeAccessRequest.Builder request) {
    ChangeAccessReply reply =
        calls.ask(AccessGrpc.getChangeMethod(), request.build(), Calls.Route.LEADER);
    return new AccessChange(
        OrderId.of(reply.getOrder()),
        reply.getUnchanged(),
        known(reply.getAlreadyPresentList()),
        known(reply.getNotFoundList()),
        reply.getSkippedKeysList());
  }

  private static List<AccessRule> known(List<dev.ordinal.proto.admin.v1.AccessRule> messages) {
    return messages.stream().flatMap(each -> rule(each).stream()).toList();
  }

  /** Empty: a kind that this client does not know. */
  private static Optional<AccessRule> rule(dev.ordinal.proto.admin.v1.AccessRule message) {
    return switch (message.getKindCase()) {
      case ENFORCED -> Optional.of(new AccessRule.Enforced());
      case GRANT -> grant(message.getGrant());
      case MEMBERSHIP ->
          Optional.of(
              new AccessRule.Member(
                  message.getMembership().getRole(), message.getMembership().getIdentity()));
      case TOKEN_KEY ->
          Optional.of(
              new AccessRule.TokenKey(
                  message.getTokenKey().getName(), message.getTokenKey().getJwk()));
      case ISSUER_KEY -> {
        IssuerKey key = message.getIssuerKey();
        yield Optional.of(
            new AccessRule.IssuerKey(
                key.getIssuer(), key.getName(), key.getJwk(), key.getAudience()));
      }
      case KIND_NOT_SET -> Optional.empty();
    };
  }

  private static Optional<AccessRule> grant(Grant grant) {
    Key prefix = grant.getPrefix().isEmpty() ? null : Internals.key(grant.getPrefix());
    return switch (grant.getRight()) {
      case READ, ALLOCATE, WRITE, SUBSCRIBE, ADMIN ->
          Optional.of(
              new AccessRule.Grant(
                  grant.getRole(), AccessRule.Right.valueOf(grant.getRight().name()), prefix));

      case RIGHT_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  private static dev.ordinal.proto.admin.v1.AccessRule message(AccessRule rule) {
    var message = dev.ordinal.proto.admin.v1.AccessRule.newBuilder();
    switch (rule) {
      case AccessRule.Enforced() -> message.setEnforced(Enforced.getDefaultInstance());
      case AccessRule.Grant(String role, AccessRule.Right right, Key prefix) ->
          message.setGrant(
              Grant.newBuilder()
                  .setRole(role)
                  .setRight(Right.valueOf(right.name()))
                  .setPrefix(prefix == null ? ByteString.EMPTY : Internals.bytes(prefix)));
      case AccessRule.Member(String role, String identity) ->
          message.setMembership(Membership.newBuilder().setRole(role).setIdentity(identity));
      case AccessRule.TokenKey(String name, String jwk) ->
          message.setTokenKey(TokenKey.newBuilder().setName(name).setJwk(jwk));
      case AccessRule.IssuerKey(String issuer, String name, String jwk, String audience) ->
          message.setIssuerKey(
              IssuerKey.newBuilder()
                  .setIssuer(issuer)
                  .setName(name)
                  .setJwk(jwk)
                  .setAudience(audience));
    }
    return message.build();
  }
}
