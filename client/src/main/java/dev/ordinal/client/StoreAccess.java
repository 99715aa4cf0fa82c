package dev.ordinal.client;

import com.google.protobuf.ByteString;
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
import java.util.List;
import java.util.Optional;

/** Implements {@link AccessControl}: reads go to any replica, changes to the leader. */
final class StoreAccess implements AccessControl {
  /** How a replica of version 0.2 refuses an {@link AccessRule.IssuerKey}. */
  private static final String UNKNOWN_KIND = "a rule needs a kind that is known here";

  private final Calls calls;

  StoreAccess(Calls calls) {
    this.calls = calls;
  }

  @Override
  public AccessRules rules() {
    ShowAccessReply reply =
        calls.ask(
            AccessGrpc.getShowMethod(), ShowAccessRequest.getDefaultInstance(), Calls.Route.ANY);
    return new AccessRules(reply.getIdentity(), known(reply.getRulesList()));
  }

  @Override
  public OrderId change(List<AccessRule> add, List<AccessRule> remove) {
    return apply(add, remove).order();
  }

  @Override
  public AccessChange apply(List<AccessRule> add, List<AccessRule> remove) {
    return send(request(add, remove));
  }

  @Override
  public AccessChange force(List<AccessRule> add, List<AccessRule> remove) {
    return send(request(add, remove).setForce(true));
  }

  @Override
  public AccessChange revoke(List<AccessRule> rules, boolean force) {
    return send(request(List.of(), rules).setForce(force).setStrict(true));
  }

  private static ChangeAccessRequest.Builder request(
      List<AccessRule> add, List<AccessRule> remove) {
    return ChangeAccessRequest.newBuilder()
        .addAllAdd(add.stream().map(StoreAccess::message).toList())
        .addAllRemove(remove.stream().map(StoreAccess::message).toList());
  }

  private AccessChange send(ChangeAccessRequest.Builder request) {
    ChangeAccessReply reply;
    try {
      reply = calls.ask(AccessGrpc.getChangeMethod(), request.build(), Calls.Route.LEADER);
    } catch (OrdinalException e) {
      if (String.valueOf(e.getMessage()).contains(UNKNOWN_KIND)) {
        throw new OrdinalException(
            OrdinalException.Kind.REFUSED,
            "a key with an issuer needs version 0.3 on all replicas: " + e.getMessage());
      }
      throw e;
    }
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
    return right(grant.getRight())
        .map(right ->
            new AccessRule.Grant(
                grant.getRole(),
                right,
                grant.getPrefix().isEmpty() ? null : Key.of(grant.getPrefix())));
  }

  private static Optional<AccessRule.Right> right(Right right) {
    return switch (right) {
      case READ -> Optional.of(AccessRule.Right.READ);
      case WRITE -> Optional.of(AccessRule.Right.WRITE);
      case SUBSCRIBE -> Optional.of(AccessRule.Right.SUBSCRIBE);
      case ADMIN -> Optional.of(AccessRule.Right.ADMIN);
      case RIGHT_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  private static dev.ordinal.proto.admin.v1.AccessRule message(AccessRule rule) {
    var message = dev.ordinal.proto.admin.v1.AccessRule.newBuilder();
    if (rule instanceof AccessRule.Grant grant) {
      Key prefix = grant.prefix();
      message.setGrant(
          Grant.newBuilder()
              .setRole(grant.role())
              .setRight(Right.valueOf(grant.right().name()))
              .setPrefix(prefix == null ? ByteString.EMPTY : prefix.bytes()));
    } else if (rule instanceof AccessRule.Member member) {
      message.setMembership(
          Membership.newBuilder().setRole(member.role()).setIdentity(member.identity()));
    } else if (rule instanceof AccessRule.TokenKey key) {
      message.setTokenKey(TokenKey.newBuilder().setName(key.name()).setJwk(key.jwk()));
    } else if (rule instanceof AccessRule.IssuerKey key) {
      message.setIssuerKey(
          IssuerKey.newBuilder()
              .setIssuer(key.issuer())
              .setName(key.name())
              .setJwk(key.jwk())
              .setAudience(key.audience()));
    } else {
      message.setEnforced(Enforced.getDefaultInstance());
    }
    return message.build();
  }
}
