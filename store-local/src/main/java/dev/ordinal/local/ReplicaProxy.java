package dev.ordinal.local;

/** A proxy in front of all replicas, with which tests delay and corrupt their traffic. */
public interface ReplicaProxy {
  /** The loopback port of the proxy that forwards to {@code port} of {@code node}. */
  int before(int node, int port);

  /** The source address of {@code node}'s connections, by which the proxy identifies it. */
  String origin(int node);
}
