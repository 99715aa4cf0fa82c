package dev.ordinal.cli.verb;

import dev.ordinal.client.admin.AccessChange;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.Printable;
import java.util.ArrayList;
import java.util.List;

/**
 * A change of rules as it is printed, see {@link AccessChange}.
 *
 * @param value the order ID
 */
record AccessChangeView(
    long value,
    boolean unchanged,
    List<String> alreadyPresent,
    List<String> notFound,
    List<String> skippedKeys) {

  static AccessChangeView of(AccessChange change) {
    return new AccessChangeView(
        change.order().value(),
        change.unchanged(),
        change.alreadyPresent().stream().map(AccessChangeView::words).toList(),
        change.notFound().stream().map(AccessChangeView::words).toList(),
        change.skippedKeys());
  }

  private static String words(AccessRule rule) {
    return switch (rule) {
      case AccessRule.Enforced() -> "access control is on";
      case AccessRule.Grant grant -> words(AccessView.Grant.of(grant));

      case AccessRule.Member(String role, String identity) -> identity + " has role " + role;
      case AccessRule.TokenKey(String name, _) -> "token key " + name;
      case AccessRule.IssuerKey(String issuer, String name, _, _) ->
          (name.isEmpty() ? "a token key" : "token key " + name) + " of " + issuer;
    };
  }

  private static String words(AccessView.Grant grant) {
    return "role %s has %s on %s".formatted(grant.role(), grant.right(), grant.keys());
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(unchanged ? "nothing changed" : "in force from order ID " + value);
    alreadyPresent.forEach(rule -> lines.add("already a rule: " + rule));
    notFound.forEach(rule -> lines.add("no such rule: " + rule));
    skippedKeys.forEach(key -> lines.add("skipped " + key));
    return String.join(System.lineSeparator(), lines.stream().map(Printable::line).toList());
  }
}
