package dev.ordinal.chaos.load;

import dev.ordinal.client.OrdinalClient;
import java.time.Duration;
import java.util.List;

/** How a client goes about what it does. */
enum ClientProfile {
  PATIENT(Duration.ofSeconds(30), false, true),
  /** Sends each transaction as a call of its own. */
  UNARY(Duration.ofSeconds(30), true, true),
  /** Often left without an answer. */
  IMPATIENT(Duration.ofMillis(250), false, true),
  /** Never repeats what it has sent. */
  SESSIONLESS(Duration.ofSeconds(30), false, false);

  private final Duration patience;
  private final boolean unary;
  private final boolean inSession;

  ClientProfile(Duration patience, boolean unary, boolean inSession) {
    this.patience = patience;
    this.unary = unary;
    this.inSession = inSession;
  }

  /** Of every four clients each has another. */
  static ClientProfile of(int client) {
    return values()[client % values().length];
  }

  OrdinalClient connect(List<String> addresses) {
    return OrdinalClient.builder(addresses)
        .name(name())
        .commitTimeout(patience)
        .readTimeout(patience)
        .unary(unary)
        .build();
  }

  boolean inSession() {
    return inSession;
  }
}
