package dev.ordinal.manager.catalog;

/**
 * How other managers reach a manager, and recognize its requests.
 *
 * @param publicKey Ed25519, as X.509 in Base64; the private key never leaves the process
 * @param knowsSharing whether it applies precedence, reservations and quotas; 0.3.0 does not
 * @param knowsWaiting whether it finds the tasks that wait for room; 0.4.0 does not
 */
public record ManagerAddress(
    String id, String url, String publicKey, boolean knowsSharing, boolean knowsWaiting) {
  /** Of a manager of release 0.4.0 or older. */
  public ManagerAddress(String id, String url, String publicKey, boolean knowsSharing) {
    this(id, url, publicKey, knowsSharing, false);
  }

  /** Of a manager of release 0.3.0. */
  public ManagerAddress(String id, String url, String publicKey) {
    this(id, url, publicKey, false);
  }
}
