package dev.ordinal.local;

import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.Printable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Certificates for replicas on loopback, and for all clients of this process. */
public final class LocalTls {
  private static final String OPTION = "--tls-cert";
  private static final String NODE = "127.0.0.1";

  private LocalTls() {}

  /** A training run for the AOT caches admits only the holder of its certificate. */
  static Optional<String> administrator() {
    return Optional.of(NODE).filter(_ -> System.getenv("ORDINAL_LEARN") != null);
  }

  /**
   * Makes certificates in {@code folder}, unless it has some, and lets clients here use them.
   *
   * @return {@code launcher}, whose replicas use them too and refuse plaintext
   */
  public static Launcher switchOn(Launcher launcher, Path folder) {
    Path certificate = folder.resolve(NODE + ".pem");
    if (!Files.exists(certificate)) {
      HostCommand.run("", launcher.command(List.of("cert", NODE, "--dir", folder.toString())));
    }
    System.setProperty(TlsSettings.CERTIFICATE, certificate.toString());
    return launcher.serving(
        Stream.concat(
                launcher.serverOptions().stream(),
                Stream.of(OPTION, certificate.toString(), "--require-tls"))
            .toArray(String[]::new));
  }

  /** The shell command that makes other programs use these certificates. */
  public static String forPrograms(Path folder) {
    return export("ORDINAL_TLS_CERT", folder.resolve(NODE + ".pem"));
  }

  /** The shell command that makes the AWS CLI trust these certificates. */
  public static String forAws(Path folder) {
    return export("AWS_CA_BUNDLE", folder.resolve("ca.pem"));
  }

  private static String export(String variable, Path file) {
    String name = file.toAbsolutePath().normalize().toString();
    boolean plain = name.matches("[\\w/.,:@%+=-]+");
    String word = plain ? name : "'" + name.replace("'", "'\\''") + "'";
    return "export %s=%s".formatted(variable, Printable.of(word));
  }

  /** Ignores the environment's TLS settings if these replicas use plaintext. */
  static void follow(Launcher launcher) {
    if (launcher.serverOptions().stream().noneMatch(option -> option.startsWith(OPTION))) {
      System.setProperty(TlsSettings.CERTIFICATE, "");
    }
  }
}
