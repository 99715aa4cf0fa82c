package dev.ordinal.manager.program;

import dev.ordinal.client.AccessControl;
import dev.ordinal.client.AccessRule;
import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.VoidingRights;
import java.nio.charset.StandardCharsets;

/** Reads the access rules of a store for the commands that make somebody a member of a team. */
@Internal
public final class StoredRights {
  private StoredRights() {}

  public static VoidingRights voiding(AccessControl access) {
    VoidingRights all = new VoidingRights();
    for (AccessRule rule : access.rules().rules()) {
      if (rule instanceof AccessRule.Grant(String holder, AccessRule.Right right, Key prefix)) {
        all.addGrant(
            holder,
            right.name(),
            prefix == null ? "" : new String(prefix.toBytes(), StandardCharsets.UTF_8));
      } else if (rule instanceof AccessRule.Member(String holder, String member)) {
        all.addMember(holder, member);
      }
    }
    return all;
  }
}
