package dev.ordinal.manager.http;

import dev.ordinal.manager.model.EcsException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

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
    accessKey(request).ifPresent(key -> permits.require(key, changes));
  }

  /**
   * The ID of the key that has signed {@code request}; empty: no signature is needed.
   *
   * @throws EcsException if the signature is missing or wrong
   */
  Optional<String> accessKey(SignedRequest request) {
    return secrets.isEmpty()
        ? Optional.empty()
        : Optional.of(new Signatures(secrets, InstantSource.system()).check(request));
  }
}
