package dev.ordinal.client;

import java.util.List;

/**
 * What a change of rules did. A leader of version 0.2 reports only the order ID.
 *
 * @param order from where on the rules are as requested, at the latest
 * @param unchanged the rules were so already, and nothing was written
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
