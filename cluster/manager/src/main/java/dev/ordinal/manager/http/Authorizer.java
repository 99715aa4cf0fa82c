package dev.ordinal.manager.http;

import dev.ordinal.manager.model.EcsException;
import java.time.InstantSource;
import java.util.Map;

/**
 * Lets requests in.
 *
 * @param secrets by access key ID; empty: requests need no signature, and everybody may do
 *     everything
 */
record Authorizer(Map<String, String> secrets, Permits permits) {
  /**
   * Throws {@link EcsException} unless whoever signed {@code request} may make it.
   *
   * @param changes whether it can change something
   */
  void admit(SignedRequest request, boolean changes) {
    if (!secrets.isEmpty()) {
      permits.require(new Signatures(secrets, InstantSource.system()).check(request), changes);
    }
  }
}
