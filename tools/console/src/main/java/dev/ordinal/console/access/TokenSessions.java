package dev.ordinal.console.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.AccessRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * The viewers who have logged in with a token. Each has a client of its own that shows the token to
 * the store, so the store decides who they are, and a session ends when its token does.
 */
final class TokenSessions implements AutoCloseable {
  /** Each has a thread and a connection to the store. Beyond it, the least used one ends. */
  private static final int SESSIONS_MAX = 128;

  private static final int LOGINS_MAX = 4;
  private static final int TOKEN_LENGTH_MAX = 8_000;
  private static final int ID_BYTES = 32;
  private static final Duration IDLE_MAX = Duration.ofHours(1);

  private static final SecureRandom RANDOM = new SecureRandom();

  private final List<String> store;

  private final Semaphore logins = new Semaphore(LOGINS_MAX);
  private final Cache<String, Session> sessions =
      Caffeine.newBuilder()
          .maximumSize(SESSIONS_MAX)
          .expireAfterAccess(IDLE_MAX)
          .<String, Session>removalListener(
              (_, session, _) -> Objects.requireNonNull(session).close())
          .build();

  /**
   * @param folder only its owner can enter it. The client looks there for a newer token
   */
  private record Session(OrdinalClient client, KnownRules rules, Path folder) {
    void close() {
      client.close();
      boolean _ = folder.toFile().delete();
    }
  }

  TokenSessions(List<String> store) {
    this.store = store;
  }

  /** Returns the ID of a new session, or throws {@link Denied}. */
  String open(String token) {
    if (token.length() > TOKEN_LENGTH_MAX || !token.matches("[!-~]+")) {
      throw new Denied(
          Denied.Reason.INVALID,
          "A token has 1 to %d visible ASCII characters.".formatted(TOKEN_LENGTH_MAX));
    }
    if (!logins.tryAcquire()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "Too many logins are in progress. Try again.");
    }
    try {
      return admit(connect(token));
    } finally {
      logins.release();
    }
  }

  private String admit(Session session) {
    try {
      Viewer _ = viewer(session);
    } catch (RuntimeException refused) {
      session.close();
      throw refused;
    }
    String id = newId();
    sessions.put(id, session);
    return id;
  }

  /** A secret that nobody can guess. */
  static String newId() {
    byte[] bytes = new byte[ID_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** A client takes its token from a file, and keeps it when the file is gone. */
  private Session connect(String token) {
    try {
      Path folder = Files.createTempDirectory("ordinal-console");
      Path file = Files.writeString(folder.resolve("token"), token);
      try {
        OrdinalClient client =
            OrdinalClient.builder(store)
                .name("console")
                .token(file)
                .readTimeout(Logins.TIMEOUT)
                .build();
        return new Session(client, new KnownRules(client), folder);
      } catch (RuntimeException failure) {
        Files.delete(file);
        Files.delete(folder);
        throw failure;
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Empty if there is no such session. Throws {@link Denied} if the store now refuses its token.
   */
  Optional<Viewer> viewer(String id) {
    try {
      return Optional.ofNullable(sessions.getIfPresent(id)).map(TokenSessions::viewer);
    } catch (Denied expired) {
      end(id);
      throw expired;
    }
  }

  private static Viewer viewer(Session session) {
    AccessRules rules;
    try {
      rules = session.rules().get();
    } catch (OrdinalException e) {
      if (e.kind() != OrdinalException.Kind.REFUSED) {
        throw e;
      }
      throw new Denied(
          Denied.Reason.NOT_LOGGED_IN, "The store refuses the token: " + e.getMessage());
    }
    if (!rules.rules().contains(new AccessRule.Enforced())
        || rules.identity().equals(Viewer.ANYBODY)) {
      throw new Denied(
          Denied.Reason.NOT_LOGGED_IN,
          "A login by token needs access control. An administrator turns it on with 'ordinal"
              + " access on'.");
    }
    return Viewer.of(rules.identity(), rules.rules());
  }

  void end(String id) {
    sessions.invalidate(id);
  }

  @Override
  public void close() {
    sessions.invalidateAll();
  }
}
