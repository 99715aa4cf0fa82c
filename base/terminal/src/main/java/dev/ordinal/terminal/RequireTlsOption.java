package dev.ordinal.terminal;

import dev.ordinal.client.internal.tls.Encryption;
import picocli.CommandLine.Option;

/** For programs with an HTTP port, beside {@link TlsOptions}. */
public final class RequireTlsOption {
  @Option(
      names = "--require-tls",
      description = "Refuse plaintext; without this, both are answered.")
  private boolean required;

  /** To be called before the port is opened. */
  public void apply() {
    System.setProperty(Encryption.REQUIRED, Boolean.toString(required));
  }
}
