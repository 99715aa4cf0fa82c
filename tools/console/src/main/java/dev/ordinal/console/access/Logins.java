package dev.ordinal.console.access;

import dev.ordinal.client.AccessRules;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out who makes a request. */
public final class Logins implements AutoCloseable {
  /** Every request waits for the rules, so they get less time than other reads. */
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final boolean required;
  private final OrdinalClient client;
  private final KnownRules rules;
  private final TokenSessions sessions;

  /**
   * What a request shows.
   *
   * @param session from its cookie
   * @param certified the identity in its verified client certificate
   */
  public record Proof(Optional<String> session, Optional<String> certified) {}

  /**
   * @param required false: every viewer acts as the console itself
   */
  public Logins(List<String> store, boolean required) {
    this.required = required;
    this.client = OrdinalClient.builder(store).name("console").readTimeout(TIMEOUT).build();
    this.rules = new KnownRules(client);
    this.sessions = new TokenSessions(store);
  }

  public boolean isRequired() {
    return required;
  }

  /** Throws {@link Denied} unless the proof shows somebody with a right. A token comes first. */
  public Viewer viewer(Proof proof) {
    if (!required) {
      return itself();
    }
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
              + " has no rights. An administrator can give some with `ordinal access grant`.");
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
    if (!required) {
      throw new Denied(
          Denied.Reason.INVALID, "This console has no login. Start it with `--login`.");
    }
    String id = sessions.open(token);
    try {
      Viewer _ = viewer(new Proof(Optional.of(id), Optional.empty()));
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
