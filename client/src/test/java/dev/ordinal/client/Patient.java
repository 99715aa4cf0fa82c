package dev.ordinal.client;

import java.time.Duration;
import java.util.List;

/** Clients whose timeouts no overloaded machine uses up. */
public final class Patient {
  /** A test that needs it to pass skips it, with a {@link SkippingTransport}. */
  public static final Duration TIMEOUT = Duration.ofMinutes(5);

  private Patient() {}

  public static ClientBuilder builder(List<String> addresses) {
    return OrdinalClient.builder(addresses).commitTimeout(TIMEOUT).readTimeout(TIMEOUT);
  }

  public static OrdinalClient connect(List<String> addresses) {
    return builder(addresses).build();
  }
}
