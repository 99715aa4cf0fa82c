package dev.ordinal.manager.http;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.keys.AccessKeys;
import dev.ordinal.manager.model.EcsException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds out who has signed a request, and what they may do. */
record Authorizer(AccessKeys keys, Permits permits) {
  /**
   * An admitted caller.
   *
   * @param accessKey the ID of its key; empty: no signature is needed
   * @param rights at the time of the request
   * @param later its rights while its connection stays open; none once its secret is no longer
   *     valid
   */
  record Admitted(Optional<String> accessKey, Rights rights, Supplier<Rights> later) {}

  /** Throws {@link EcsException} unless a key that has any right has signed {@code request}. */
  Admitted admit(SignedRequest request) {
    if (keys.isOpen()) {
      return new Admitted(Optional.empty(), Rights.ALL, () -> Rights.ALL);
    }
    Map<String, String> secrets = keys.secrets();
    String key = new Signatures(secrets, InstantSource.system()).check(request);
    String secret = Objects.requireNonNull(secrets.get(key));
    Rights rights = permits.current(key);
    rights.requireAny();
    return new Admitted(
        Optional.of(key),
        rights,
        () ->
            secret.equals(keys.secrets().get(key))
                ? permits.latest(key)
                : new Rights(key, List.of(), List.of()));
  }

  /**
   * As {@link Admitted#later}, but waits for the store. It is for connections that are often idle.
   */
  Rights current(Admitted caller) {
    caller.accessKey().ifPresent(permits::current);
    return caller.later().get();
  }
}
