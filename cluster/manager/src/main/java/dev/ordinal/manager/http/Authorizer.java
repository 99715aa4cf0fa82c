package dev.ordinal.manager.http;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.keys.AccessKeys;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.roles.RoleHolder;
import dev.ordinal.manager.roles.RoleTokens;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out who has signed a request, and what they may do. */
record Authorizer(AccessKeys keys, Permits permits, RoleTokens tokens) {
  /** Only a JWT counts, because a manager without keys ignores what else a caller sends. */
  private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +(ey[\\w.-]+)");

  /**
   * An admitted caller.
   *
   * @param accessKey the ID of its key, or the identity of its task; empty: no signature is needed
   * @param rights at the time of the request
   * @param later its rights while its connection stays open; none once its secret is no longer
   *     valid
   */
  record Admitted(Optional<String> accessKey, Rights rights, Supplier<Rights> later) {}

  /** Throws {@link EcsException} unless {@code request} is of a key or task that has any right. */
  Admitted admit(SignedRequest request) {
    Optional<RoleHolder> task = taskOf(request);
    if (task.isPresent()) {
      return admit(task.get());
    } else if (keys.isOpen()) {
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

  private Admitted admit(RoleHolder task) {
    String identity = task.identity();
    Rights rights = permits.current(identity);
    rights.requireAny();
    return new Admitted(
        Optional.of(identity),
        rights,
        () ->
            tokens.isAlive(task)
                ? permits.latest(identity)
                : new Rights(identity, List.of(), List.of()));
  }

  /** Returns the task whose token or session the request has. Throws if that is not valid. */
  private Optional<RoleHolder> taskOf(SignedRequest request) {
    Matcher bearer = BEARER.matcher(request.header("authorization"));
    if (bearer.matches()) {
      return Optional.of(tokens.holderOf(bearer.group(1)));
    } else if (!request.header("authorization").contains("=" + RoleTokens.SESSION_KEY + "/")) {
      return Optional.empty();
    }
    RoleTokens.Session session = tokens.sessionOf(request.header("x-amz-security-token"));
    String _ =
        new Signatures(Map.of(RoleTokens.SESSION_KEY, session.secret()), InstantSource.system())
            .check(request);
    return Optional.of(session.holder());
  }

  /**
   * As {@link Admitted#later}, but waits for the store. It is for connections that are often idle.
   */
  Rights current(Admitted caller) {
    caller.accessKey().ifPresent(permits::current);
    return caller.later().get();
  }
}
