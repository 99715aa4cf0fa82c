package dev.ordinal.manager.catalog;

/**
 * How other managers reach a manager, and recognize its requests.
 *
 * @param publicKey Ed25519, as X.509 in Base64; the private key never leaves the process
 */
public record ManagerAddress(String id, String url, String publicKey) {}
