package dev.ordinal.console.access;

import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.AccessRule.Grant;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.common.GrantPrefix;
import dev.ordinal.console.view.KeyNames;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whoever makes a request, with the rights that the store's access rules give them. A prefix that
 * is empty stands for all keys.
 */
public record Viewer(String identity, List<Grant> grants) {
  /** The identity of an anonymous caller, and the member that stands for everybody. */
  static final String ANYBODY = "*";

  public static Viewer of(String identity, List<AccessRule> rules) {
    if (!rules.contains(new AccessRule.Enforced())) {
      return new Viewer(identity, List.of(new Grant(ANYBODY, Right.ADMIN, null)));
    }
    Set<String> roles = new HashSet<>();
    for (AccessRule rule : rules) {
      if (rule instanceof AccessRule.Member(String role, String member)
          && (member.equals(identity) || member.equals(ANYBODY))) {
        roles.add(role);
      }
    }
    return new Viewer(
        identity,
        rules.stream()
            .filter(Grant.class::isInstance)
            .map(Grant.class::cast)
            .filter(grant -> roles.contains(grant.role()))
            .toList());
  }

  /** Whether the viewer has {@code right} on all keys with {@code prefix}. */
  public boolean may(Right right, Optional<Key> prefix) {
    return granted(right).anyMatch(each -> covers(each, prefix));
  }

  public boolean may(Right right, Key prefix) {
    return may(right, Optional.of(prefix));
  }

  /** Whether the viewer may read this one key, if not the longer ones. */
  public boolean mayRead(Key key) {
    return may(Right.READ, key) || ownKeys(Optional.of(key)).contains(key);
  }

  /** The keys under {@code prefix} that the viewer may read only as a grant ends with its name. */
  public List<Key> ownKeys(Optional<Key> prefix) {
    return patterns(Right.READ)
        .flatMap(pattern -> pattern.keyFor(identity).stream())
        .filter(key -> key.length <= Key.BYTES_MAX)
        .map(Key::of)
        .filter(key -> covers(prefix, Optional.of(key)) && !may(Right.READ, key))
        .distinct()
        .sorted()
        .toList();
  }

  /** Throws {@link Denied} unless {@link #mayRead} holds. */
  public void requireReadable(Key key) {
    if (!mayRead(key)) {
      throw lacks(Right.READ, Optional.of(key));
    }
  }

  public boolean isAnonymous() {
    return identity.equals(ANYBODY);
  }

  public boolean isAdministrator() {
    return may(Right.ADMIN, Optional.empty());
  }

  /** Throws {@link Denied} unless {@link #may} holds. */
  public void require(Right right, Key prefix) {
    if (!may(right, prefix)) {
      throw lacks(right, Optional.of(prefix));
    }
  }

  /**
   * The parts of {@code prefix} on which the viewer has {@code right}, in the form that a
   * subscription takes: an empty list stands for all keys.
   *
   * @throws Denied if there is none
   */
  public List<Key> partsOf(Right right, Optional<Key> prefix) {
    if (may(right, prefix)) {
      return prefix.stream().toList();
    }
    List<Key> parts =
        granted(right)
            .filter(each -> covers(prefix, each))
            .flatMap(Optional::stream)
            .distinct()
            .sorted()
            .toList();
    if (parts.isEmpty()) {
      throw lacks(right, prefix);
    }
    return parts;
  }

  /** The refusal of something that needs {@code right} on {@code prefix}. */
  public Denied lacks(Right right, Optional<Key> prefix) {
    return new Denied(
        Denied.Reason.FORBIDDEN,
        "%s lacks the right %s on %s. An administrator can give it with 'ordinal access grant'."
            .formatted(
                isAnonymous() ? "An anonymous caller" : identity,
                right.name().toLowerCase(Locale.ROOT),
                prefix.map(KeyNames::of).orElse("all keys")));
  }

  private Stream<Optional<Key>> granted(Right right) {
    return patterns(right)
        .flatMap(pattern -> pattern.prefixFor(identity).stream())
        .filter(prefix -> prefix.length <= Key.BYTES_MAX)
        .map(prefix -> prefix.length == 0 ? Optional.empty() : Optional.of(Key.of(prefix)));
  }

  private Stream<GrantPrefix> patterns(Right right) {
    return grants.stream()
        .filter(grant -> grant.right().includes(right))
        .map(grant ->
            GrantPrefix.parse(grant.prefix() == null ? new byte[0] : grant.prefix().toBytes()));
  }

  private static boolean covers(Optional<Key> shorter, Optional<Key> longer) {
    return shorter.isEmpty() || longer.filter(key -> key.startsWith(shorter.get())).isPresent();
  }
}
