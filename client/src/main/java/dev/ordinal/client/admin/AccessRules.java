package dev.ordinal.client.admin;

import java.util.List;

/**
 * The rules that a client may see: all for an administrator, otherwise those about itself.
 *
 * @param identity the client's authenticated identity; {@code *} if it is anonymous
 */
public record AccessRules(String identity, List<AccessRule> rules) {
  public AccessRules {
    rules = List.copyOf(rules);
  }
}
