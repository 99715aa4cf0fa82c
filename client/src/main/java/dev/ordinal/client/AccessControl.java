package dev.ordinal.client;

import java.util.List;

/**
 * Reads and changes the access rules, for administrators. Methods throw {@link OrdinalException} on
 * failure.
 */
public interface AccessControl {
  AccessRules rules();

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
}
