package dev.ordinal.manager.agents;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Who has opened a channel to this manager.
 *
 * @param accessKey the ID of the key that signed; empty: this manager has no keys
 * @param address of the connection
 * @param host the header {@code Host} of its request
 */
public record Caller(
    Optional<String> accessKey, InetSocketAddress address, String host, Rights rights) {
  /** Judges an access key. */
  public interface Rights {
    /** Throws {@code EcsException} unless its owner may read, or also change, clusters. */
    void require(String accessKey, boolean changes);
  }

  /** Throws {@code EcsException} unless the caller may read clusters. */
  public void requireRead() {
    accessKey.ifPresent(key -> rights.require(key, false));
  }

  /** Throws {@code EcsException} unless the caller may change clusters. */
  public void requireWrite() {
    accessKey.ifPresent(key -> rights.require(key, true));
  }
}
