package dev.ordinal.node.registry;

import java.util.Locale;
import java.util.stream.Stream;

/** The identities of a machine in the access rules. A worker has only {@link #AGENT}. */
public enum MachineIdentity {
  SERVER,
  ADMIN,
  AGENT;

  /** This identity of the machine with that name. */
  public String of(String machine) {
    return name().toLowerCase(Locale.ROOT) + "-" + machine;
  }

  /** Whether a present or future machine may have {@code identity}. */
  static boolean isReserved(String identity) {
    return Stream.of(values()).anyMatch(kind -> identity.startsWith(kind.of("")));
  }
}
