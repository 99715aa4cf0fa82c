package dev.ordinal.server.access;

import dev.ordinal.common.TaskIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Role-based access control: the rights of each identity, by the rules as of one order ID. */
public final class IdentityRights {
  /** The wildcard identity. Its rights apply to every caller, including anonymous ones. */
  public static final String EVERYBODY = "*";

  private final boolean enforced;
  private final Map<String, Rights> byIdentity = new TreeMap<>();
  private final Rights ofEverybody;
  private final Set<String> issuers = new TreeSet<>();

  public IdentityRights(Collection<Rule> rules) {
    Map<String, List<Rule.Grant>> byRole = new TreeMap<>();
    for (Rule rule : rules) {
      if (rule instanceof Rule.Grant grant) {
        byRole.computeIfAbsent(grant.role(), _ -> new ArrayList<>()).add(grant);
      } else if (rule instanceof Rule.Signer signer && signer.hasIssuer()) {
        issuers.add(signer.issuer());
      }
    }
    Map<String, List<Rule.Grant>> grants = new TreeMap<>();
    for (Rule rule : rules) {
      if (rule instanceof Rule.Member(String role, String identity)) {
        grants
            .computeIfAbsent(identity, _ -> new ArrayList<>())
            .addAll(byRole.getOrDefault(role, List.of()));
      }
    }
    List<Rule.Grant> common = grants.getOrDefault(EVERYBODY, List.of());
    grants.forEach((identity, own) -> {
      List<Rule.Grant> all = new ArrayList<>(own);
      all.addAll(common);
      byIdentity.put(identity, new Rights(all).of(identity));
    });
    ofEverybody = new Rights(common);
    enforced = rules.contains(new Rule.Enforced());
  }

  /** Whether {@code name} is a valid identity. It must be printable, and usable in a key. */
  public static boolean isIdentity(String name) {
    return Names.isValid(name) && !name.equals(EVERYBODY);
  }

  /**
   * The issuer whose tokens alone may prove {@code identity}: it is {@code ISSUER#SUBJECT}, and the
   * issuer has a key. Null: there is none.
   */
  public @Nullable String issuerOf(String identity) {
    int end = identity.indexOf(Rule.Signer.ISSUER_END);
    return end > 0 && issuers.contains(identity.substring(0, end))
        ? identity.substring(0, end)
        : null;
  }

  /** Whether access control is on. */
  public boolean areEnforced() {
    return enforced;
  }

  /** Whether somebody can change every rule. */
  public boolean haveAdministrator() {
    return byIdentity.values().stream()
        .anyMatch(rights -> rights.allow(RequiredRight.ADMINISTRATOR));
  }

  /**
   * The rights of {@code identity}; {@link #EVERYBODY} gives those of anonymous callers. Nothing is
   * kept for a caller that no rule names, because there can be any number of them.
   */
  public Rights of(String identity) {
    String grantee = TaskIdentity.grantee(identity);
    Rights named = byIdentity.get(grantee);
    return named == null ? ofEverybody.of(grantee) : named;
  }
}
