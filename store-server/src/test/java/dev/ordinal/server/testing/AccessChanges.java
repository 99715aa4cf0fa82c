package dev.ordinal.server.testing;

import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.Enforced;
import dev.ordinal.proto.admin.v1.Grant;
import dev.ordinal.proto.admin.v1.Membership;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.server.error.Errors;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** Changes of access, as administrators make them. */
public final class AccessChanges {
  public static final AccessRule ENFORCED =
      AccessRule.newBuilder().setEnforced(Enforced.getDefaultInstance()).build();

  private static final int ATTEMPTS_MAX = 10;

  private AccessChanges() {}

  public static AccessRule grant(String role, Right right, String prefix) {
    return AccessRule.newBuilder()
        .setGrant(
            Grant.newBuilder().setRole(role).setRight(right).setPrefix(Requests.bytes(prefix)))
        .build();
  }

  public static AccessRule member(String role, String identity) {
    return AccessRule.newBuilder()
        .setMembership(Membership.newBuilder().setRole(role).setIdentity(identity))
        .build();
  }

  /** From now on rights are judged, and {@code identity} has all. */
  public static List<AccessRule> administeredBy(String identity) {
    return List.of(grant("root", Right.ADMIN, ""), member("root", identity), ENFORCED);
  }

  /** Answers the order ID from which on they count. */
  public static long add(Channel by, List<AccessRule> rules) {
    return change(by, ChangeAccessRequest.newBuilder().addAllAdd(rules));
  }

  /** The same for those that count no more. */
  public static long remove(Channel by, AccessRule rule) {
    return change(by, ChangeAccessRequest.newBuilder().addRemove(rule));
  }

  /** As a client does, it tries again if other rules came between, such as the leader's roster. */
  public static long change(Channel by, ChangeAccessRequest.Builder change) {
    for (int attempt = 1; ; attempt++) {
      try {
        return AccessGrpc.newBlockingStub(by).change(change.build()).getOrder();
      } catch (StatusRuntimeException failed) {
        String said = String.valueOf(failed.getStatus().getDescription());
        if (attempt == ATTEMPTS_MAX || !said.contains(Errors.RULES_CHANGED)) {
          throw failed;
        }
      }
    }
  }
}
