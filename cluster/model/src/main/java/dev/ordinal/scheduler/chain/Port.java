package dev.ordinal.scheduler.chain;

import java.util.Comparator;

/** A port of a container instance, of which one task at a time can have it. */
public record Port(Protocol protocol, int number) implements Comparable<Port> {
  private static final Comparator<Port> ORDER =
      Comparator.comparing(Port::protocol).thenComparingInt(Port::number);

  /** What is spoken there. */
  public enum Protocol {
    TCP,
    UDP
  }

  @Override
  public int compareTo(Port other) {
    return ORDER.compare(this, other);
  }
}
