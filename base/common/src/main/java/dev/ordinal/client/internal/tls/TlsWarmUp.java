package dev.ordinal.client.internal.tls;

import dev.ordinal.client.tls.TlsSettings;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import javax.crypto.Cipher;
import javax.net.ssl.SSLContext;

/**
 * Prepares a command's first handshake on another thread, while the command reads its arguments.
 * The JDK computes a table of points at its first use of the curve P-256, which no AOT cache holds.
 */
public final class TlsWarmUp {
  private TlsWarmUp() {}

  /** Starts if the environment names a certificate. The thread does not keep the process alive. */
  public static void start() {
    if (isConfigured()) {
      Thread thread = new Thread(TlsWarmUp::useAlgorithms, "tls-warm-up");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static boolean isConfigured() {
    try {
      return System.getenv("AWS_CA_BUNDLE") != null || TlsSettings.ofProcess().isPresent();
    } catch (IllegalArgumentException wrong) {
      // The command reports it, unless its options replace these settings.
      return false;
    }
  }

  private static void useAlgorithms() {
    try {
      KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
      keys.initialize(new ECGenParameterSpec("secp256r1"));
      keys.generateKeyPair();
      SSLContext.getInstance("TLS");
      KeyPairGenerator.getInstance("X25519").generateKeyPair();
      Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException missing) {
      // A handshake that needs the algorithm reports it.
    }
  }
}
