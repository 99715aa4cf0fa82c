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
import org.jspecify.annotations.Nullable;

/** Implements {@link AccessEntries}: reads go to any replica, changes to the leader. */
final class StoreAccess implements AccessEntries {
  /** How a replica of version 0.2 refuses an {@link AccessRule.IssuerKey}. */
  private static final String UNKNOWN_KIND = "a rule needs a kind that is known here";

  private final Calls calls;

  StoreAccess(Calls calls) {
    this.calls = calls;
  }

  @Override
  public Listing list() {
    ShowAccessReply reply =
        calls.ask(
            AccessGrpc.getShowMethod(), ShowAccessRequest.getDefaultInstance(), Calls.Route.ANY);
    return new Listing(reply.getIdentity(), known(reply.getRulesList()));
  }

  @Override
  public Change apply(
      List<? extends AccessEntry> add, List<? extends AccessEntry> remove, boolean force) {
    ChangeAccessRequest.Builder request = request(add, remove);
    return send(force ? request.setForce(true) : request);
  }

  @Override
  public Change revoke(List<? extends AccessEntry> rules, boolean force) {
    return send(request(List.of(), rules).setForce(force).setStrict(true));
  }

  private static ChangeAccessRequest.Builder request(
      List<? extends AccessEntry> add, List<? extends AccessEntry> remove) {
    return ChangeAccessRequest.newBuilder()
        .addAllAdd(add.stream().map(StoreAccess::message).toList())
        .addAllRemove(remove.stream().map(StoreAccess::message).toList());
  }

  private Change send(ChangeAccessRequest.Builder request) {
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
    return new Change(
        OrderId.of(reply.getOrder()),
        reply.getUnchanged(),
        known(reply.getAlreadyPresentList()),
        known(reply.getNotFoundList()),
        reply.getSkippedKeysList());
  }

  private static List<AccessEntry> known(List<dev.ordinal.proto.admin.v1.AccessRule> messages) {
    return messages.stream().flatMap(each -> rule(each).stream()).toList();
  }

  /** Empty: a kind that this client does not know. */
  private static Optional<AccessEntry> rule(dev.ordinal.proto.admin.v1.AccessRule message) {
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

  private static Optional<AccessEntry> grant(Grant grant) {
    Key prefix = grant.getPrefix().isEmpty() ? null : Key.of(grant.getPrefix());
    return switch (grant.getRight()) {
      case READ, WRITE, SUBSCRIBE, ADMIN ->
          Optional.of(
              new AccessRule.Grant(
                  grant.getRole(), AccessRule.Right.valueOf(grant.getRight().name()), prefix));
      case ALLOCATE -> Optional.of(new AllocateGrant(grant.getRole(), prefix));
      case RIGHT_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  private static Grant.Builder grantMessage(String role, Right right, @Nullable Key prefix) {
    return Grant.newBuilder()
        .setRole(role)
        .setRight(right)
        .setPrefix(prefix == null ? ByteString.EMPTY : prefix.bytes());
  }

  @SuppressWarnings("IfChainToSwitch") // Java 17 has no patterns in a switch.
  private static dev.ordinal.proto.admin.v1.AccessRule message(AccessEntry rule) {
    var message = dev.ordinal.proto.admin.v1.AccessRule.newBuilder();
    if (rule instanceof AccessRule.Grant grant) {
      message.setGrant(
          grantMessage(grant.role(), Right.valueOf(grant.right().name()), grant.prefix()));
    } else if (rule instanceof AllocateGrant grant) {
      message.setGrant(grantMessage(grant.role(), Right.ALLOCATE, grant.prefix()));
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
    } else if (rule instanceof AccessRule.Enforced) {
      message.setEnforced(Enforced.getDefaultInstance());
    } else {
      throw new IllegalArgumentException(
          rule + " is not a known kind of rule; give an AccessRule or an AllocateGrant");
    }
    return message.build();
  }
}
