package dev.ordinal.bench;

import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.TlsOptions;
import dev.ordinal.terminal.Within;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** What is measured, and for how long. */
final class BenchOptions extends TlsOptions {
  private static final int SECONDS_MAX = 3_600;
  private static final List<Integer> REPLICAS = List.of(1, 3, 5);

  @Option(names = "--tls", description = "Start replicas that speak TLS with each other and here.")
  private boolean tls;

  @Option(
      names = "--addresses",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "A store that runs; by default replicas are started, and deleted at the end.")
  private List<String> addresses = List.of();

  @Within(min = 1, max = 5)
  @Option(
      names = "--replicas",
      defaultValue = "3",
      description = "Replicas to start: 1, 3 or 5 (default: ${DEFAULT-VALUE}).")
  private int replicas;

  @Option(names = "--streamed", description = "Many transactions a frame (the default).")
  private boolean streamed;

  @Option(names = "--unary", description = "A call of its own for each transaction.")
  private boolean unary;

  @Within(min = 1, max = 65_536)
  @Option(
      names = "--in-flight",
      paramLabel = "N",
      defaultValue = "256",
      description = "Commits without an answer at any time (default: ${DEFAULT-VALUE}).")
  private int inFlight;

  @Within(min = 1, max = SECONDS_MAX)
  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      defaultValue = "10",
      description = "Length of the measurement (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Within(min = 0, max = SECONDS_MAX)
  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      defaultValue = "10",
      description = "Seconds of load before it (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Within(min = 1, max = RandomRows.KEYS_MAX)
  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "100000",
      description = "Distinct keys, of 24 bytes (default: ${DEFAULT-VALUE}).")
  private int keys;

  @Within(min = 0, max = 1 << 20)
  @Option(
      names = "--value-bytes",
      paramLabel = "BYTES",
      converter = Grammar.Bytes.class,
      defaultValue = "256",
      description = "Size of each value (default: ${DEFAULT-VALUE}).")
  private int valueBytes;

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Chooses keys and values (default: ${DEFAULT-VALUE}).")
  private long seed;

  /** What is wrong with the options, in words; empty if nothing is. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (!REPLICAS.contains(replicas)) {
      problems.add("--replicas must be one of %s, was %d".formatted(REPLICAS, replicas));
    }
    if (streamed && unary) {
      problems.add("--streamed and --unary exclude each other");
    }
    return problems;
  }

  List<String> addresses() {
    return addresses;
  }

  int replicas() {
    return replicas;
  }

  boolean unary() {
    return unary;
  }

  /** Whether the replicas that are started speak TLS. */
  boolean tls() {
    return tls;
  }

  int inFlight() {
    return inFlight;
  }

  int seconds() {
    return seconds;
  }

  int warmUpSeconds() {
    return warmUpSeconds;
  }

  RandomRows rows() {
    return new RandomRows(keys, valueBytes, seed);
  }
}
