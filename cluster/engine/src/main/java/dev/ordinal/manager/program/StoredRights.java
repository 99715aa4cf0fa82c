package dev.ordinal.manager.program;

import com.google.common.collect.Iterables;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.GrantPrefix;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.VoidingRights;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads the access rules of a store for the commands that make somebody a member of a team. */
@Internal
public final class StoredRights {
  private StoredRights() {}

  public static VoidingRights voiding(AccessControl access) {
    return voiding(access.rules().rules());
  }

  /**
   * Throws {@link IllegalArgumentException} if {@code added} would let a team write submitted rows.
   * These have no author, so they run any definition in any share.
   */
  public static void refuseSubmittingTeam(AccessControl access, List<AccessRule> added) {
    if (!voiding(added).mayLetTeamSubmit()) {
      return;
    }
    List<AccessRule> stored = access.rules().rules();
    List<String> gained =
        new ArrayList<>(voiding(Iterables.concat(stored, added)).submittingTeams());
    gained.removeAll(voiding(stored).submittingTeams());
    if (!gained.isEmpty()) {
      throw new IllegalArgumentException(
          gained.getFirst()
              + " could then write under ecs/submitted/, and so run any definition in any share;"
              + " give that right only outside teams, which use 'batch submit --scheduler'");
    }
  }

  /**
   * Throws {@link IllegalArgumentException} if one of {@code added} has the caller's name among the
   * keys of clusters. Managers do not fill it in.
   */
  public static void refuseIdentityOnClusters(List<AccessRule> added) {
    for (AccessRule rule : added) {
      if (rule instanceof AccessRule.Grant(_, _, Key prefix) && prefix != null) {
        GrantPrefix pattern = GrantPrefix.parse(prefix.toBytes());
        String beginning = new String(pattern.beginning(), StandardCharsets.UTF_8);
        if (pattern.hasIdentity() && VoidingRights.isOfClusters(beginning)) {
          throw new IllegalArgumentException(
              "rights on clusters cannot have {identity}, as '%s' does; name each one instead"
                  .formatted(prefix));
        }
      }
    }
  }

  private static VoidingRights voiding(Iterable<AccessRule> rules) {
    VoidingRights all = new VoidingRights();
    for (AccessRule rule : rules) {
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
