package dev.ordinal.server.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the rights that a change revokes and that other rules still grant in full. Rules that the
 * same change adds do not count: they replace the removed ones on purpose.
 */
public final class RemainingRights {
  private final Index before;

  /** The rules that the change neither removes nor adds. */
  private final Index kept;

  private RemainingRights(RuleChange change) {
    this.before = new Index(change.before().keySet());
    this.kept =
        new Index(
            change.before().keySet().stream()
                .filter(rule -> !change.remove().contains(rule) && !change.add().containsKey(rule))
                .toList());
  }

  /** A sentence for each remaining right, naming the rule that grants it; {@code max} at most. */
  public static List<String> after(RuleChange change, int max) {
    RemainingRights search = new RemainingRights(change);
    return change.remove().stream()
        .filter(rule -> !change.add().containsKey(rule))
        .flatMap(search::despite)
        .distinct()
        .limit(max)
        .toList();
  }

  private Stream<String> despite(Rule removed) {
    return switch (removed) {
      case Rule.Grant grant -> despite(grant);
      case Rule.Member member -> despite(member);
      case Rule.Signer signer -> despite(signer);
      case Rule.Enforced _ -> Stream.empty();
    };
  }

  /** The key to remove does not exist, but one with its name and another issuer does. */
  private Stream<String> despite(Rule.Signer removed) {
    if (before.keys.contains(removed)) {
      return Stream.empty();
    }
    return kept.keys.stream()
        .filter(key -> key.name().equals(removed.name()))
        .map(key ->
            "the key %s still verifies tokens, because it was added %s"
                .formatted(
                    Names.quoted(key.name()),
                    key.hasIssuer() ? "for the issuer " + key.issuer() : "without an issuer"));
  }

  private Stream<String> despite(Rule.Grant removed) {
    Optional<Rule.Grant> wider = kept.covering(removed.role(), removed, IdentityRights.EVERYBODY);
    if (wider.isPresent()) {
      return Stream.of(
          "role %s may still %s, because it may %s"
              .formatted(removed.role(), words(removed), words(wider.get())));
    }
    return before.membersOf(removed.role()).stream()
        .flatMap(identity -> stillAllowed(identity, removed).stream());
  }

  private Stream<String> despite(Rule.Member removed) {
    if (kept.rolesOf(IdentityRights.EVERYBODY).contains(removed.role())) {
      return Stream.of(
          "%s still has role %s, because '*' (everybody) has it"
              .formatted(removed.identity(), removed.role()));
    }
    return before.grantsOf(removed.role()).stream()
        .flatMap(grant -> stillAllowed(removed.identity(), grant).stream());
  }

  private Optional<String> stillAllowed(String identity, Rule.Grant lost) {
    for (String holder : List.of(identity, IdentityRights.EVERYBODY)) {
      for (String role : kept.rolesOf(holder)) {
        Optional<Rule.Grant> other = kept.covering(role, lost, identity);
        if (other.isPresent()) {
          return Optional.of(
              "%s may still %s, because %s has role %s, which may %s"
                  .formatted(
                      shown(identity), words(lost), shown(holder), role, words(other.get())));
        }
      }
    }
    return Optional.empty();
  }

  private static String shown(String identity) {
    return identity.equals(IdentityRights.EVERYBODY) ? "'*' (everybody)" : identity;
  }

  private static String words(Rule.Grant grant) {
    String keys = grant.prefix() + (grant.pattern().endsWithIdentity() ? "" : "*");
    return grant.right().verb() + " " + (grant.prefix().isEmpty() ? "all keys" : keys);
  }

  /** Rules by role and by identity. */
  private static final class Index {
    private final Map<String, List<Rule.Grant>> grants = new TreeMap<>();
    private final Map<String, List<String>> members = new TreeMap<>();
    private final Map<String, List<String>> roles = new TreeMap<>();
    private final List<Rule.Signer> keys = new ArrayList<>();

    Index(Collection<Rule> rules) {
      for (Rule rule : rules) {
        if (rule instanceof Rule.Grant grant) {
          grants.computeIfAbsent(grant.role(), _ -> new ArrayList<>()).add(grant);
        } else if (rule instanceof Rule.Member(String role, String identity)) {
          members.computeIfAbsent(role, _ -> new ArrayList<>()).add(identity);
          roles.computeIfAbsent(identity, _ -> new ArrayList<>()).add(role);
        } else if (rule instanceof Rule.Signer key) {
          keys.add(key);
        }
      }
    }

    List<Rule.Grant> grantsOf(String role) {
      return grants.getOrDefault(role, List.of());
    }

    List<String> membersOf(String role) {
      return members.getOrDefault(role, List.of());
    }

    List<String> rolesOf(String identity) {
      return roles.getOrDefault(identity, List.of());
    }

    Optional<Rule.Grant> covering(String role, Rule.Grant wanted, String identity) {
      return grantsOf(role).stream().filter(grant -> grant.covers(wanted, identity)).findFirst();
    }
  }
}
