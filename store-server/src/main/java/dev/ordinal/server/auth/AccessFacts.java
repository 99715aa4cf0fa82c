package dev.ordinal.server.auth;

import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Rule;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/** What a server's configuration and metrics need to know about access. */
public final class AccessFacts {
  private AccessFacts() {}

  /** Whether only a certificate can give a caller any right: no token does, and no lack of one. */
  public static boolean needsCertificates(Authorizer access) {
    AccessPolicy policy = access.policy();
    return policy.rights().areEnforced()
        && policy.rights().of(IdentityRights.EVERYBODY).isEmpty()
        && policy.rows().keySet().stream().noneMatch(Rule.Signer.class::isInstance);
  }

  /** How often a share had no room, by the name of what it lacked. */
  public static Map<String, LongSupplier> shareRefusals(Authorizer access) {
    Map<String, LongSupplier> counts = new LinkedHashMap<>();
    for (IdentityQuotas.Kind kind : IdentityQuotas.Kind.values()) {
      counts.put(kind.name().toLowerCase(Locale.ROOT), () -> access.shares().refusedCount(kind));
    }
    return counts;
  }
}
