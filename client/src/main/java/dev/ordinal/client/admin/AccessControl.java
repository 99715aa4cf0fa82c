package dev.ordinal.client.admin;

import dev.ordinal.client.OrdinalException;
import java.util.List;

/**
 * Reads and changes the access rules. Methods throw {@link OrdinalException} on failure.
 *
 * <pre>{@code
 * client.admin().access().change(
 *     List.of(
 *         new AccessRule.Grant("operators", AccessRule.Right.ADMIN, null),
 *         new AccessRule.Member("operators", "admin"),
 *         new AccessRule.Enforced()),
 *     List.of());
 * }</pre>
 */
public interface AccessControl {
  /** The rules that the caller may see. */
  AccessRules rules();

  /**
   * Adds and removes rules atomically. Adding an existing rule or removing a missing one has no
   * effect. Fails with {@link OrdinalException.Kind#REFUSED} if other rules still grant a right
   * that it removes. No transaction after {@link AccessChange#order} uses a removed right.
   */
  AccessChange change(List<? extends AccessRule> add, List<? extends AccessRule> remove);

  /** As {@link #change}, but removes rules even if others still grant their rights. */
  AccessChange force(List<? extends AccessRule> add, List<? extends AccessRule> remove);

  /**
   * Removes rules atomically, and detects typing mistakes. It fails with {@link
   * OrdinalException.Kind#REFUSED} if a rule neither exists nor is among the last 4,096 removed
   * ones. So it is safe to repeat.
   *
   * @param force removes rules even if others still grant their rights
   */
  AccessChange revoke(List<? extends AccessRule> rules, boolean force);
}
