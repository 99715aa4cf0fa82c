package dev.ordinal.client;

import dev.ordinal.client.internal.StoreClient;
import dev.ordinal.client.internal.call.Address;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.call.TokenFile;
import dev.ordinal.client.internal.loop.NettyTransport;
import dev.ordinal.client.internal.loop.Transport;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.Internal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of an {@link OrdinalClient}, and their defaults. */
public final class ClientBuilder {
  /** Longer timeouts are capped at this. */
  private static final Duration TIMEOUT_MAX = Duration.ofDays(366);

  private static final Duration MIRROR_DELAY_MAX = Duration.ofSeconds(1);

  private final List<String> addresses;
  private String name = "";
  private Duration commitTimeout = Duration.ofSeconds(10);
  private Duration readTimeout = Duration.ofSeconds(10);
  private Duration mirrorDelay = Duration.ZERO;
  private int transactAttempts = 16;
  private int outstandingMax = 65_536;
  private boolean unary;
  private boolean allowsStaleStreams;
  private @Nullable Path token = TokenFile.ofProcess().orElse(null);
  private @Nullable TlsSettings tls = TlsSettings.ofProcess().orElse(null);

  ClientBuilder(List<String> addresses) {
    this.addresses = addresses.stream().map(Address::checked).distinct().toList();
    if (this.addresses.isEmpty()) {
      throw new IllegalArgumentException("at least one address (host:port) is needed");
    }
  }

  /**
   * A name for this client, stored with its session for operators; at most 128 bytes. Default:
   * empty.
   */
  public ClientBuilder name(String value) {
    this.name = value;
    return this;
  }

  /** The timeout of a commit, including all retries; capped at a year. Default: 10 s. */
  public ClientBuilder commitTimeout(Duration value) {
    this.commitTimeout = positive("commitTimeout", value);
    return this;
  }

  /**
   * The timeout of every other call, including all retries. Subscriptions, mirrors and watches
   * report an error after this long without a replica, but after 3 s at the earliest. Default: 10
   * s.
   */
  public ClientBuilder readTimeout(Duration value) {
    this.readTimeout = positive("readTimeout", value);
    return this;
  }

  /**
   * How long a replica may hold back changes for this client's mirrors, in whole milliseconds up to
   * a second. Fewer messages cost both sides less, and each wait for a mirror can take this much
   * longer. Default: 0.
   */
  public ClientBuilder mirrorDelay(Duration value) {
    if (value.isNegative() || value.compareTo(MIRROR_DELAY_MAX) > 0) {
      throw new IllegalArgumentException("mirrorDelay must be from 0 to 1 s, was " + value);
    }
    this.mirrorDelay = value;
    return this;
  }

  /**
   * Lets subscriptions, mirrors and watches load from a replica that is stalled, such as the last
   * one of a store, and stay there. They may then miss new commits for any time, without an error.
   * Default: off.
   */
  public ClientBuilder allowStaleStreams(boolean value) {
    this.allowsStaleStreams = value;
    return this;
  }

  /** The maximum number of times that {@link OrdinalClient#transact} runs its body. Default: 16. */
  public ClientBuilder transactAttempts(int value) {
    this.transactAttempts = atLeastOne("transactAttempts", value);
    return this;
  }

  /**
   * The maximum number of transactions that await an outcome. Further ones end at once with {@link
   * Outcome.NotAccepted}. Default: 65,536.
   */
  public ClientBuilder outstandingMax(int value) {
    this.outstandingMax = atLeastOne("outstandingMax", value);
    return this;
  }

  /**
   * Sends each transaction as a unary call instead of batching them on a stream. That is slower,
   * but works through any gRPC proxy. {@link Outcome.Refused#groups} then has only the refused
   * groups, so its indexes are not those of the transaction. Default: off.
   */
  public ClientBuilder unary(boolean value) {
    this.unary = value;
    return this;
  }

  /**
   * The TLS files that encrypt connections and identify this client; null for plaintext. They are
   * reloaded when they change. Default: {@link TlsSettings#ofProcess}.
   */
  public ClientBuilder tls(@Nullable TlsSettings value) {
    this.tls = value;
    return this;
  }

  /**
   * A file with a signed token (JWT) that identifies this client; null for none. It is reloaded
   * when it changes. Without TLS, the token is sent only to loopback addresses. Default: the system
   * property {@code ordinal.token.file}, or else the environment variable {@code
   * ORDINAL_TOKEN_FILE}.
   */
  public ClientBuilder token(@Nullable Path value) {
    this.token = value;
    return this;
  }

  /**
   * Creates the client, which connects on first use.
   *
   * @throws IllegalArgumentException if a TLS file is missing, or the files do not match
   */
  public OrdinalClient build() {
    ClientSettings settings = settings(); // It may throw, so no thread has started yet.
    return new StoreClient(settings, new NettyTransport());
  }

  /**
   * Creates a client on other threads and channels than those of this machine.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag.
  public OrdinalClient build(Transport transport) {
    return new StoreClient(settings(), transport);
  }

  ClientSettings settings() {
    return new ClientSettings(
        addresses,
        name,
        commitTimeout,
        readTimeout,
        new ClientSettings.Bounds(transactAttempts, outstandingMax),
        new ClientSettings.Wire(
            unary,
            mirrorDelay,
            allowsStaleStreams,
            tls == null ? null : new TlsCredentials(tls),
            token == null ? null : new TokenFile(token)));
  }

  private static Duration positive(String what, Duration value) {
    if (value.isNegative() || value.isZero()) {
      throw new IllegalArgumentException(what + " must be positive, was " + value);
    }
    return value.compareTo(TIMEOUT_MAX) < 0 ? value : TIMEOUT_MAX;
  }

  private static int atLeastOne(String what, int value) {
    if (value < 1) {
      throw new IllegalArgumentException(what + " must be at least 1, was " + value);
    }
    return value;
  }
}
