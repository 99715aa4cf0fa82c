package dev.ordinal.server.auth;

import dev.ordinal.server.access.Rule;

/**
 * A token key as the rules have it. The row of a key with an issuer holds the audience, a line
 * break and the JWK. The row of another key holds the JWK alone.
 *
 * @param audience the {@code aud} that its tokens must have
 */
public record TrustedKey(Rule.Signer rule, String jwk, String audience) {
  public static final String DEFAULT_AUDIENCE = "ordinal";

  public static TrustedKey ofRow(Rule.Signer rule, String row) {
    int end = rule.hasIssuer() ? row.indexOf('\n') : -1;
    return new TrustedKey(
        rule, row.substring(end + 1), end < 0 ? DEFAULT_AUDIENCE : row.substring(0, end));
  }

  public String row() {
    return rule.hasIssuer() ? audience + '\n' + jwk : jwk;
  }
}
