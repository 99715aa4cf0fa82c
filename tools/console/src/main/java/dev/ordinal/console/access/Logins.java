package dev.ordinal.console.access;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.AccessRules;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out who makes a request. */
public final class Logins implements AutoCloseable {
  /** Every request waits for the rules, so they get less time than other reads. */
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Mode mode;
  private final String linkSecret = TokenSessions.newId();
  private final OrdinalClient client;
  private final KnownRules rules;
  private final TokenSessions sessions;

  /** Who is let in. */
  public enum Mode {
    /** Everybody, with the console's own rights. */
    OPEN,
    /** Whoever has the link that the console printed, with the console's own rights. */
    LINK,
    /** Whoever shows a token or a certificate, with the rights of its identity. */
    LOGIN
  }

  /**
   * What a request shows.
   *
   * @param session the ID of a session, or the secret of the link
   * @param certified the identity in its verified client certificate
   */
  public record Proof(Optional<String> session, Optional<String> certified) {}

  public Logins(List<String> store, Mode mode) {
    this.mode = mode;
    this.client = OrdinalClient.builder(store).name("console").readTimeout(TIMEOUT).build();
    this.rules = new KnownRules(client);
    this.sessions = new TokenSessions(store);
  }

  public Mode mode() {
    return mode;
  }

  /** What follows the host and the port in the console's address. */
  public String linkSuffix() {
    return mode == Mode.LINK ? "/?session=" + linkSecret : "";
  }

  /** Throws {@link Denied} unless the proof shows somebody with a right. */
  public Viewer viewer(Proof proof) {
    return switch (mode) {
      case OPEN -> itself();
      case LINK ->
          proof
              .session()
              .filter(this::isLinkSecret)
              .map(_ -> itself())
              .orElseThrow(() ->
                  new Denied(
                      Denied.Reason.NOT_LOGGED_IN,
                      "Open the whole address that the console printed at its start."));
      case LOGIN -> loggedIn(proof);
    };
  }

  private boolean isLinkSecret(String shown) {
    return MessageDigest.isEqual(
        linkSecret.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
  }

  /** A token comes before a certificate, as at the store. */
  private Viewer loggedIn(Proof proof) {
    Viewer viewer =
        proof
            .session()
            .flatMap(sessions::viewer)
            .or(() -> proof.certified().map(identity -> Viewer.of(identity, rules.get().rules())))
            .orElseThrow(() -> new Denied(Denied.Reason.NOT_LOGGED_IN, "Log in to see this page."));
    if (viewer.grants().isEmpty()) {
      throw new Denied(
          Denied.Reason.NOT_LOGGED_IN,
          viewer.identity()
              + " has no rights. An administrator can give some: 'ordinal access grant'.");
    }
    return viewer;
  }

  /** The store checks the console's own calls, so nothing is lost if it cannot tell the rules. */
  private Viewer itself() {
    try {
      AccessRules own = rules.get();
      return Viewer.of(own.identity(), own.rules());
    } catch (OrdinalException unknown) {
      return Viewer.of(Viewer.ANYBODY, List.of());
    }
  }

  /** Returns the ID of a new session, or throws {@link Denied}. */
  public String logIn(String token) {
    if (mode != Mode.LOGIN) {
      throw new Denied(Denied.Reason.INVALID, "This console has no login. Start it with --login.");
    }
    String id = sessions.open(token);
    try {
      Viewer _ = loggedIn(new Proof(Optional.of(id), Optional.empty()));
      return id;
    } catch (RuntimeException refused) {
      sessions.end(id);
      throw refused;
    }
  }

  public void logOut(Proof proof) {
    proof.session().ifPresent(sessions::end);
  }

  @Override
  public void close() {
    sessions.close();
    client.close();
  }
}
