package dev.ordinal.client;

import java.util.List;

/**
 * Reads and changes the access rules, for administrators. Methods throw {@link OrdinalException} on
 * failure.
 */
public interface AccessControl {
  /** The rules that the caller may see, except those that only {@link #entries} can represent. */
  AccessRules rules();

  /** The same calls for all kinds of rules, including {@link AllocateGrant}. */
  default AccessEntries entries() {
    throw new UnsupportedOperationException("this client supports only the kinds of AccessRule");
  }

  /**
   * Adds and removes rules atomically. Adding an existing rule or removing a missing one has no
   * effect. Fails with {@link OrdinalException.Kind#REFUSED} if other rules still grant a right
   * that it removes.
   *
   * @return the order ID from which the new rules apply: no later transaction uses a removed right
   */
  OrderId change(List<AccessRule> add, List<AccessRule> remove);

  /** As {@link #change}, and reports which rules made no difference. */
  default AccessChange apply(List<AccessRule> add, List<AccessRule> remove) {
    return new AccessChange(change(add, remove), false, List.of(), List.of(), List.of());
  }

  /** As {@link #apply}, but removes rules even if others still grant their rights. */
  default AccessChange force(List<AccessRule> add, List<AccessRule> remove) {
    return apply(add, remove);
  }

  /**
   * Removes rules atomically, and detects typing mistakes. It fails with {@link
   * OrdinalException.Kind#REFUSED} if a rule neither exists nor is among the last 4,096 removed
   * ones. So it is safe to repeat. A store of 0.3.0 or older only reports such a rule.
   *
   * @param force removes rules even if others still grant their rights
   */
  default AccessChange revoke(List<AccessRule> rules, boolean force) {
    return force ? force(List.of(), rules) : apply(List.of(), rules);
  }
}
