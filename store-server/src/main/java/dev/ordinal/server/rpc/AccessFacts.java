package dev.ordinal.server.rpc;

import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Rule;

/** What the rules in force ask of a server's configuration. */
public final class AccessFacts {
  private AccessFacts() {}

  /** Whether only a certificate can give a caller any right: no token does, and no lack of one. */
  public static boolean needsCertificates(Authorizer access) {
    AccessPolicy policy = access.policy();
    return policy.rights().areEnforced()
        && policy.rights().of(IdentityRights.EVERYBODY).isEmpty()
        && policy.rows().keySet().stream().noneMatch(Rule.Signer.class::isInstance);
  }
}
