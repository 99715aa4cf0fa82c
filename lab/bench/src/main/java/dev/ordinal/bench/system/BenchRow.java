package dev.ordinal.bench.system;

import java.util.EnumSet;
import java.util.Set;

/** What the clients of a system do: a row of the comparison. */
public enum BenchRow {
  /** 300 blind puts of 2 KiB a second, to replicas that have never had more load. */
  STEADY("steady", 1, 0, Figure.LATENCY),
  /** The same, in the first minute of new replicas. */
  STEADY_COLD("steady-cold", 1, 0, Figure.LATENCY),
  /** The same, in the seconds 10 to 20 of new replicas. */
  STEADY_EARLY("steady-early", 1, 0, Figure.LATENCY),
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
  /** The same by a read and a commit for each attempt, without {@code transact}. */
  HOT_KEY_PLAIN("hot-key-plain", 16, 1, Figure.RATE),
  /** Additions to one counter by all clients. */
  COUNTER("counter", 16, 16, Figure.RATE),
  /** Linearizable reads. */
  READ("read", 1, 256, Figure.RATE),
  /** Each client is told of every put; puts come at a steady rate. */
  SUBSCRIBERS("subscribers", 100, 0, Figure.LATENCY),
  /** The same clients; puts come as fast as they are delivered. */
  DELIVERIES("deliveries", 100, 0, Figure.RATE),
  /** As {@link #PUT}, over 100,000 keys. */
  PUT_100K("put-100k", 256, 100_000),
  /** As {@link #TXN}, over 100,000 keys. */
  TXN_100K("txn-100k", 64, 100_000),
  /** Linearizable reads of 500 adjacent rows, while puts come at a steady rate. */
  PAGES("pages", 16, 100_000),
  /** New keys are created between the existing ones, and deleted soon after. */
  CREATE_DELETE("create-delete", 256, 100_000),
  /** Blind puts of 4 KiB, to 10,000 further keys. */
  PUT_4K("put-4k", 256, 100_000),
  /** As {@link #PUT}, over a million keys. */
  PUT_1M("put-1m", 256, 1_000_000),
  /** As {@link #TXN}, over a million keys. */
  TXN_1M("txn-1m", 64, 1_000_000),
  /** As {@link #PUT}, over ten million keys. */
  PUT_10M("put-10m", 256, 10_000_000),
  /** One scheduler places and ends tasks. Ordinal uses counters and alternatives. */
  PLACEMENTS_1("placements-1", 1, 1, Figure.RATE),
  /** The same on Ordinal with resource pools. */
  POOLS_1("pools-1", 1, 1, Figure.RATE),
  /** The same on Ordinal with plain read sets. */
  READ_SETS_1("read-sets-1", 1, 1, Figure.RATE),
  /** As {@link #PLACEMENTS_1}, with 4 competing schedulers. */
  PLACEMENTS("placements", 4, 1, Figure.RATE),
  /** The same on Ordinal with resource pools. */
  POOLS("pools", 4, 1, Figure.RATE),
  /** The same on Ordinal with plain read sets. */
  READ_SETS("read-sets", 4, 1, Figure.RATE),
  /** As {@link #PLACEMENTS_1}, with 16 competing schedulers. */
  PLACEMENTS_16("placements-16", 16, 1, Figure.RATE),
  /** The same on Ordinal with resource pools. */
  POOLS_16("pools-16", 16, 1, Figure.RATE),
  /** The same on Ordinal with plain read sets. */
  READ_SETS_16("read-sets-16", 16, 1, Figure.RATE),
  /** As {@link #PLACEMENTS_1}, with 64 competing schedulers. */
  PLACEMENTS_64("placements-64", 64, 1, Figure.RATE),
  /** The same on Ordinal with resource pools. */
  POOLS_64("pools-64", 64, 1, Figure.RATE),
  /** As {@link #PLACEMENTS_1}, with 256 competing schedulers. */
  PLACEMENTS_256("placements-256", 256, 1, Figure.RATE),
  /** The same on Ordinal with resource pools. */
  POOLS_256("pools-256", 256, 1, Figure.RATE),
  /** One scheduler places one task in a commit. Ordinal uses resource pools. */
  SINGLE_1("single-1", 1, 1, Figure.RATE),
  /** As {@link #SINGLE_1}, with 16 competing schedulers. */
  SINGLE_16("single-16", 16, 1, Figure.RATE),
  /** As {@link #SINGLE_1}, with 256 competing schedulers. */
  SINGLE_256("single-256", 256, 1, Figure.RATE),
  /** One caller asks for the placement of one task at a time. Ordinal's placer chooses. */
  PLACER_1("placer-1", 1, 1, Figure.RATE),
  /** As {@link #PLACER_1}, with 16 callers in one process. */
  PLACER_16("placer-16", 16, 1, Figure.RATE),
  /** As {@link #PLACER_1}, with 256 callers in one process. */
  PLACER_256("placer-256", 256, 1, Figure.RATE),
  /** As {@link #PLACER_16}, with a batch of tasks at a time. */
  PLACER_BATCHES("placer-batches", 16, 1, Figure.RATE),
  /** As {@link #POOLS_16}, on every system, with tasks that outlive several checkpoints. */
  LONG_LIVED("long-lived", 16, 1, Figure.RATE);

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

  /** 0: as many as {@code --keys} says. */
  private final int keys;

  BenchRow(String id, int clients, int inFlight, Figure figure) {
    this(id, clients, inFlight, figure, 0);
  }

  BenchRow(String id, int inFlight, int keys) {
    this(id, 1, inFlight, Figure.RATE, keys);
  }

  BenchRow(String id, int clients, int inFlight, Figure figure, int keys) {
    this.keys = keys;
    this.id = id;
    this.clients = clients;
    this.inFlight = inFlight;
    this.figure = figure;
  }

  /** As {@code --rows} names it. */
  public String id() {
    return id;
  }

  /** The rows that are measured through etcd's API. */
  public static Set<BenchRow> common() {
    return EnumSet.complementOf(
        EnumSet.of(
            PUT_UNARY,
            COUNTER,
            PUT_10M,
            READ_SETS_1,
            READ_SETS,
            READ_SETS_16,
            POOLS_1,
            POOLS,
            POOLS_16,
            POOLS_64,
            POOLS_256,
            PLACER_1,
            PLACER_16,
            PLACER_256,
            PLACER_BATCHES));
  }

  /** Whether it runs if no rows are named. The others take long. */
  public boolean isDefault() {
    return !EnumSet.of(STEADY_EARLY, PUT_10M, LONG_LIVED).contains(this)
        && !placesSingly()
        && !callsPlacer()
        && !(places() && clients >= 64);
  }

  /** The row of the other systems that this one is compared with. */
  public BenchRow ofOthers() {
    return switch (this) {
      case PUT_UNARY -> PUT;
      case READ_SETS_1, POOLS_1 -> PLACEMENTS_1;
      case READ_SETS, POOLS -> PLACEMENTS;
      case READ_SETS_16, POOLS_16 -> PLACEMENTS_16;
      case POOLS_64 -> PLACEMENTS_64;
      case POOLS_256 -> PLACEMENTS_256;
      default -> this;
    };
  }

  /** Whether its clients are schedulers or callers. */
  public boolean places() {
    return placesByPools()
        || EnumSet.of(PLACEMENTS_1, PLACEMENTS, PLACEMENTS_16, PLACEMENTS_64, PLACEMENTS_256)
            .contains(ofOthers());
  }

  /** Whether each of its clients places one task at a time. */
  public boolean placesSingly() {
    return EnumSet.of(SINGLE_1, SINGLE_16, SINGLE_256, PLACER_1, PLACER_16, PLACER_256)
        .contains(this);
  }

  /** Whether its clients are callers in one process, which may let the server choose the nodes. */
  public boolean callsPlacer() {
    return EnumSet.of(PLACER_1, PLACER_16, PLACER_256, PLACER_BATCHES).contains(this);
  }

  /** Whether its clients are schedulers that do without Ordinal's counters and alternatives. */
  public boolean placesByReadSets() {
    return EnumSet.of(READ_SETS_1, READ_SETS, READ_SETS_16).contains(this);
  }

  /** Whether its clients use resource pools on Ordinal. */
  public boolean placesByPools() {
    return placesSingly()
        || callsPlacer()
        || EnumSet.of(POOLS_1, POOLS, POOLS_16, POOLS_64, POOLS_256, LONG_LIVED).contains(this);
  }

  public int clients() {
    return clients;
  }

  /** Whether one client does the work, and can spread it over several connections. */
  public boolean spreadsOverConnections() {
    return clients == 1 && inFlight > 1;
  }

  /** Whether it has the everyday load, on keys of its own. */
  public boolean isSteady() {
    return this == STEADY || this == STEADY_COLD || this == STEADY_EARLY;
  }

  /** The keys in the store: this row's own number, or else {@code chosen}. */
  public int keys(int chosen) {
    return keys == 0 ? chosen : keys;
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
