package dev.ordinal.server.certificate;

import java.util.List;

/** The subject of a certificate. */
public sealed interface CertificateSubject {
  /** The common name. */
  String name();

  /**
   * A node, which serves clients and peers and calls peers.
   *
   * @param hosts the host names and IP addresses where others find it; the first is its name
   */
  record Node(List<String> hosts) implements CertificateSubject {
    public Node {
      hosts = List.copyOf(hosts);
    }

    @Override
    public String name() {
      return hosts.getFirst();
    }
  }

  /** A person or program that calls the store, which knows it by {@code name}. */
  record Client(String name) implements CertificateSubject {}
}
