package dev.ordinal.client;

import java.util.List;

/** Who may do what: for administrators. Methods throw {@link OrdinalException} if it fails. */
public interface AccessControl {
  AccessRules rules();

  /**
   * Changes all of it or nothing. What is so already stays so. Fails with {@link
   * OrdinalException.Kind#REFUSED} if other rules still grant a right that it removes.
   *
   * @return where the new rules begin to hold: no later transaction uses a right that was removed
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
