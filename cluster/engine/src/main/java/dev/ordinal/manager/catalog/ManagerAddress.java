package dev.ordinal.manager.catalog;

/**
 * How other managers reach a manager, and recognize its requests.
 *
 * @param publicKey Ed25519, as X.509 in Base64; the private key never leaves the process
 * @param knowsSharing whether it applies precedence, reservations and quotas; 0.3.0 does not
 */
public record ManagerAddress(String id, String url, String publicKey, boolean knowsSharing) {
  /** Of a manager of release 0.3.0. */
  public ManagerAddress(String id, String url, String publicKey) {
    this(id, url, publicKey, false);
  }
}
