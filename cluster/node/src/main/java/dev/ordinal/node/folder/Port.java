package dev.ordinal.node.folder;

import java.util.Locale;

/** The ports of a server. */
public enum Port {
  CLIENTS(7001),
  PEERS(7101),
  METRICS(7201),
  CONSOLE(7400),
  MANAGER(7500),
  JOIN(7501),
  DNS(7553);

  private final int usual;

  Port(int usual) {
    this.usual = usual;
  }

  /** Its number by default. */
  public int usual() {
    return usual;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
