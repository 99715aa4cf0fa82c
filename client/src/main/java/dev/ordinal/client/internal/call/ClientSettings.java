package dev.ordinal.client.internal.call;

import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.internal.tls.TlsCredentials;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link ClientBuilder}. */
public record ClientSettings(
    List<String> addresses,
    String name,
    Duration commitTimeout,
    Duration readTimeout,
    Bounds bounds,
    Wire wire) {
  private static final int NAME_BYTES_MAX = 128;

  public ClientSettings {
    addresses = List.copyOf(addresses);
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > NAME_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a name has at most %d bytes, this one %d".formatted(NAME_BYTES_MAX, bytes));
    }
  }

  /** The limits of a client. */
  public record Bounds(int transactAttempts, int outstandingMax) {}

  /**
   * The transport settings.
   *
   * @param unary whether each transaction is a unary call
   * @param mirrorDelay how long a replica may hold back the messages of a mirror
   * @param allowsStaleStreams whether streams stay on a stalled replica
   * @param tls null for plaintext
   * @param token null if no token is sent
   */
  public record Wire(
      boolean unary,
      Duration mirrorDelay,
      boolean allowsStaleStreams,
      @Nullable TlsCredentials tls,
      @Nullable TokenFile token) {}
}
