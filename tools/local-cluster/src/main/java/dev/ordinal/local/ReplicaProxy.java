package dev.ordinal.local;

/**
 * Forwards all connections to replicas: a place to hold up and to disturb what they say to each
 * other.
 */
public interface ReplicaProxy {
  /**
   * The port of loopback at which others shall find what {@code node} listens to at {@code port}.
   */
  int before(int node, int port);

  /** The loopback address that {@code node} dials others from, so that it is known who comes. */
  String origin(int node);
}
