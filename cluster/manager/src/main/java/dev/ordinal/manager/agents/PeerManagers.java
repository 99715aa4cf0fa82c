package dev.ordinal.manager.agents;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.common.Mutex;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ManagerRow;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ChannelSocket;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Connects this manager with the others. Each publishes its address and a public key in the store,
 * and signs its requests. So managers share no secret, and the right to read the store is not
 * enough to pose as one.
 */
public final class PeerManagers implements AutoCloseable {
  /** Where other managers connect. */
  public static final String PATH = ChannelSocket.PATH + "/relay";

  /** The header with the sender's ID, the time, a nonce and the signature. */
  public static final String HEADER = "x-ordinal-manager";

  private static final String ALGORITHM = "Ed25519";
  private static final Duration SKEW_MAX = Duration.ofMinutes(15);
  private static final int NONCES_MAX = 200_000;
  private static final Pattern CREDENTIAL =
      Pattern.compile("(([0-9a-f]{16}) (\\d{1,15}) [0-9a-f-]{36}) ([A-Za-z0-9+/]{86}==)");

  private final ClusterStore store;
  private final Presence presence;
  private final SecureRandom entropy;
  private final String id;

  /** Guards {@link #keys}, also while they are written. */
  private final Mutex publishing;

  private final CompletableFuture<URI> url = new CompletableFuture<>();
  private final Cache<String, Boolean> used =
      Caffeine.newBuilder()
          .expireAfterWrite(SKEW_MAX.multipliedBy(2))
          .maximumSize(NONCES_MAX)
          .build();

  /** Null until this manager has an agent or calls another manager. */
  private @Nullable KeyPair keys;

  private @Nullable HttpClient http;

  /** Draws the ID and the key of this manager from {@code entropy}. */
  public PeerManagers(ClusterStore store, Presence presence, SecureRandom entropy) {
    this.entropy = entropy;
    this.id = HexFormat.of().toHexDigits(entropy.nextLong());
    this.publishing = new Mutex(store.host());
    this.store = store;
    this.presence = presence;
  }

  /** Sets the address at which others reach this manager. */
  public void listensAt(URI address) {
    url.complete(address);
  }

  /** A new name for the connection of an agent. It tells others which manager has the agent. */
  String nameConnection() {
    return id + "/" + store.host().randomUuid();
  }

  /** The ID of the manager in the name of a connection; empty: the name has none. */
  static Optional<String> managerOf(String connection) {
    int slash = connection.indexOf('/');
    return slash < 0 ? Optional.empty() : Optional.of(connection.substring(0, slash));
  }

  boolean isThis(String manager) {
    return id.equals(manager);
  }

  /** Publishes this manager's address and key, unless that was done. */
  KeyPair publish() {
    return publishing.call(() -> {
      KeyPair own = keys;
      if (own == null) {
        own = newKeys();
        keys = own;
        write(own);
      }
      return own;
    });
  }

  private KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
      generator.initialize(NamedParameterSpec.ED25519, entropy);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK lacks " + ALGORITHM, e);
    }
  }

  /** Publishes again if the store has lost the record, or never got it. Call it regularly. */
  public void repair() {
    publishing.run(() -> {
      if (keys != null && store.latest().manager(id).isEmpty()) {
        write(keys);
      }
    });
  }

  private void write(KeyPair own) {
    String key = Base64.getEncoder().encodeToString(own.getPublic().getEncoded());
    presence.publish(new ManagerRow(id, url.join().toString(), key, ClusterLevel.OWN_RELEASE));
  }

  /** Opens a channel to another manager. */
  MessageChannel open(ManagerRow peer, byte[] request) throws IOException, InterruptedException {
    String digest = ChannelRequest.digest(request);
    URI uri = URI.create(peer.url()).resolve(PATH + "?" + ChannelSocket.DIGEST + "=" + digest);
    WebSocket.Builder socket = http().newWebSocketBuilder();
    return ChannelSocket.open(socket.header(HEADER, credential(peer.id(), digest)), uri, request);
  }

  /** The value of {@link #HEADER} for one request to one manager. */
  String credential(String receiver, String digest) {
    String claim = "%s %d %s".formatted(id, System.currentTimeMillis(), UUID.randomUUID());
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(publish().getPrivate());
      signature.update(signed(claim, receiver, digest));
      return claim + " " + Base64.getEncoder().encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK cannot sign with " + ALGORITHM, e);
    }
  }

  /**
   * Throws {@link EcsException} unless a manager of this store has made {@code credential} lately,
   * for this manager and this request, and it was not used before.
   */
  public void admit(String credential, String digest) {
    Matcher parts = CREDENTIAL.matcher(credential);
    if (!parts.matches()
        || store
            .current()
            .manager(parts.group(2))
            .filter(sender -> verifies(sender, signed(parts.group(1), id, digest), parts.group(4)))
            .isEmpty()) {
      throw denied("it is not signed by a manager of this store, or is meant for another manager");
    }
    long skewMillis = Math.abs(System.currentTimeMillis() - Long.parseLong(parts.group(3)));
    if (skewMillis > SKEW_MAX.toMillis()) {
      throw denied("the clocks differ by more than %d minutes".formatted(SKEW_MAX.toMinutes()));
    } else if (used.asMap().putIfAbsent(parts.group(1), true) != null) {
      throw denied("its signature was used before");
    }
  }

  private EcsException denied(String why) {
    return new EcsException(
        EcsException.Kind.ACCESS_DENIED, "The manager at %s refuses a relay: %s.", url.join(), why);
  }

  private static boolean verifies(ManagerRow sender, byte[] signed, String signature) {
    try {
      X509EncodedKeySpec key =
          new X509EncodedKeySpec(Base64.getDecoder().decode(sender.publicKey()));
      Signature check = Signature.getInstance(ALGORITHM);
      check.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(key));
      check.update(signed);
      return check.verify(Base64.getDecoder().decode(signature));
    } catch (GeneralSecurityException invalid) {
      return false;
    }
  }

  private static byte[] signed(String claim, String receiver, String digest) {
    return String.join("\n", claim, receiver, digest).getBytes(StandardCharsets.UTF_8);
  }

  private synchronized HttpClient http() {
    if (http == null) {
      http = HttpTls.client();
    }
    return http;
  }

  @Override
  public synchronized void close() {
    if (http != null) {
      http.shutdownNow();
    }
  }
}
