package dev.ordinal.bench.system;

import java.util.EnumSet;
import java.util.Set;

/** What the clients of a system do: a row of the comparison. */
public enum BenchRow {
  /** Blind puts; a client may send many together. */
  PUT("put", 1, 256, Figure.RATE),
  /** Blind puts, one call each. */
  PUT_UNARY("put-unary", 1, 256, Figure.RATE),
  /** Blind puts, one after the other. */
  PUT_ONE("put-one", 1, 1, Figure.LATENCY),
  /** Transactions that check five rows and write five others. */
  TXN("txn", 1, 64, Figure.RATE),
  /** Read-modify-write of one row by all clients. */
  HOT_KEY("hot-key", 16, 1, Figure.RATE),
  /** Additions to one counter by all clients. */
  COUNTER("counter", 16, 16, Figure.RATE),
  /** Linearizable reads. */
  READ("read", 1, 256, Figure.RATE),
  /** Each client is told of every put; puts come at a steady rate. */
  SUBSCRIBERS("subscribers", 100, 0, Figure.LATENCY),
  /** Schedulers that decide on a mirror, and place one task in each transaction. */
  PLACEMENTS("placements", 4, 64, Figure.RATE);

  /** By which figure systems are compared. */
  public enum Figure {
    /** Operations a second: more is better. */
    RATE,
    /** The median latency: less is better. */
    LATENCY;

    @Override
    public String toString() {
      return this == RATE ? "rate" : "p50";
    }
  }

  private final String id;
  private final int clients;
  private final int inFlight;
  private final Figure figure;

  BenchRow(String id, int clients, int inFlight, Figure figure) {
    this.id = id;
    this.clients = clients;
    this.inFlight = inFlight;
    this.figure = figure;
  }

  /** As {@code --rows} names it. */
  public String id() {
    return id;
  }

  /** The rows that need nothing but what every system has. */
  public static Set<BenchRow> common() {
    return EnumSet.complementOf(EnumSet.of(PUT_UNARY, COUNTER, PLACEMENTS));
  }

  /** The row of the other systems that this one is compared with: their puts are a call each. */
  public BenchRow ofOthers() {
    return this == PUT_UNARY ? PUT : this;
  }

  public int clients() {
    return clients;
  }

  /** Operations that each client has under way at any time. */
  public int inFlight() {
    return inFlight;
  }

  public Figure figure() {
    return figure;
  }

  @Override
  public String toString() {
    return id;
  }
}
