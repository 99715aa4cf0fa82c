package dev.ordinal.server.auth;

import dev.ordinal.common.TaskIdentity;
import dev.ordinal.server.access.IdentityRights;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** What a server's configuration and metrics need to know about access. */
public final class AccessFacts {
  private AccessFacts() {}

  /**
   * Whether clients can get rights only through certificates: there is no anonymous right, and no
   * token key but those of tasks.
   */
  public static boolean needsCertificates(Authorizer access) {
    AccessPolicy policy = access.policy();
    return policy.rights().areEnforced()
        && policy.rights().of(IdentityRights.EVERYBODY).isEmpty()
        && policy.keys().keySet().stream()
            .allMatch(key -> key.issuer().equals(TaskIdentity.ISSUER));
  }

  /** The number of refusals by each per-identity quota, by its name. */
  public static Map<String, LongSupplier> shareRefusals(Authorizer access) {
    Map<String, LongSupplier> counts = new LinkedHashMap<>();
    for (IdentityQuotas.Kind kind : IdentityQuotas.Kind.values()) {
      counts.put(kind.name().toLowerCase(Locale.ROOT), () -> access.shares().refusedCount(kind));
    }
    return counts;
  }

  /** By the name of each per-identity quota, the part of it that the fullest identity uses. */
  public static Map<String, DoubleSupplier> shareUse(Authorizer access) {
    Map<String, DoubleSupplier> ratios = new LinkedHashMap<>();
    for (IdentityQuotas.Kind kind : IdentityQuotas.Kind.values()) {
      ratios.put(kind.name().toLowerCase(Locale.ROOT), () -> access.fullest(kind).ratio());
    }
    return ratios;
  }
}
