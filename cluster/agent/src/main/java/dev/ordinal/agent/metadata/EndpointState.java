package dev.ordinal.agent.metadata;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;

/**
 * What the URIs of containers are made from: a secret, and a port for each address. It is kept in a
 * file, because containers outlive their agent and their variables cannot change.
 */
final class EndpointState {
  private static final String SECRET = "secret";
  private static final int SECRET_BYTES = 32;
  private static final int TOKEN_DIGITS = 32;

  private final Optional<Path> file;
  private final Properties values = new Properties();

  /**
   * @param file empty: it is kept in memory
   */
  EndpointState(Optional<Path> file) throws IOException {
    this.file = file.map(Path::toAbsolutePath);
    if (file.isPresent() && Files.exists(file.get())) {
      try (Reader text = Files.newBufferedReader(file.get())) {
        values.load(text);
      }
    }
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    values.putIfAbsent(SECRET, HexFormat.of().formatHex(secret));
  }

  /** The part of a container's URI that nobody can guess. */
  String token(String task, String container) {
    return Hashing.hmacSha256(values.getProperty(SECRET).getBytes(StandardCharsets.UTF_8))
        .hashString(task + " " + container, StandardCharsets.UTF_8)
        .toString()
        .substring(0, TOKEN_DIGITS);
  }

  /** The port that an agent has last used at {@code address}. */
  OptionalInt port(InetAddress address) {
    String port = values.getProperty(address.getHostAddress(), "");
    return port.matches("6[0-4]\\d{3}")
        ? OptionalInt.of(Integer.parseInt(port))
        : OptionalInt.empty();
  }

  /** Saves the port, and the secret with it. */
  void save(InetAddress address, int port) throws IOException {
    values.setProperty(address.getHostAddress(), Integer.toString(port));
    if (file.isPresent()) {
      // Only its owner can read a temporary file.
      Path draft =
          Files.createTempFile(Files.createDirectories(file.get().getParent()), "metadata", "");
      try (Writer text = Files.newBufferedWriter(draft)) {
        values.store(text, null);
      }
      Files.move(draft, file.get(), StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
