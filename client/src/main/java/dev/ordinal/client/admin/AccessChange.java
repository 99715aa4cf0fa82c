package dev.ordinal.client.admin;

import dev.ordinal.client.OrderId;
import java.util.List;

/**
 * The result of a change of access rules.
 *
 * @param order an order ID from which the rules are as requested
 * @param unchanged the rules were already as requested, and nothing was written
 * @param alreadyPresent the rules to add that existed already
 * @param notFound the rules to remove that did not exist
 * @param skippedKeys the keys of a key set that were not added, each with the reason
 */
public record AccessChange(
    OrderId order,
    boolean unchanged,
    List<AccessRule> alreadyPresent,
    List<AccessRule> notFound,
    List<String> skippedKeys) {
  public AccessChange {
    alreadyPresent = List.copyOf(alreadyPresent);
    notFound = List.copyOf(notFound);
    skippedKeys = List.copyOf(skippedKeys);
  }
}
