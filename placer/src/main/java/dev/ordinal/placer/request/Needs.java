package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a task takes, and where it may run. Tasks with equal needs fit on the same machines. It is a
 * key of maps, so it computes its hash once.
 */
public final class Needs {
  private static final int CANDIDATES_MAX = 1024;

  private final Size size;
  private final Eligible eligible;
  private final Strategy strategy;
  private final List<Ask<Key>> shared;
  private final List<Ask<Template>> local;
  private final List<Gauge> gauges = new ArrayList<>();
  private final long[] thresholds;
  private final int hash;
  private final long bytes;

  /**
   * Checks the limits.
   *
   * @param shared the demands that are the same on every machine
   * @param local those that depend on the machine
   */
  public Needs(
      Size size,
      Eligible eligible,
      Strategy strategy,
      List<Ask<Key>> shared,
      List<Ask<Template>> local) {
    this.size = size;
    this.eligible = eligible;
    this.strategy = strategy;
    this.shared = List.copyOf(shared);
    this.local = List.copyOf(local);
    requireLimits();
    this.thresholds = measure();
    this.hash = Objects.hash(size, eligible, strategy, shared, local);
    this.bytes =
        512
            + eligible.bytes()
            + 256L * (size.names().size() + shared.size() + gauges.size())
            + shared.stream()
                .flatMap(ask -> ask.candidates().stream())
                .mapToLong(key -> 64 + key.length())
                .sum()
            + templates().mapToLong(Template::bytes).sum();
  }

  private void requireLimits() {
    int candidates = asks().mapToInt(ask -> ask.candidates().size()).sum();
    if (candidates > CANDIDATES_MAX) {
      throw new IllegalArgumentException(
          "the demands of a task have at most %d candidates, but had %d"
              .formatted(CANDIDATES_MAX, candidates));
    }
    templates()
        .filter(each -> each.placeholders().isEmpty())
        .findFirst()
        .ifPresent(fixed -> {
          throw new IllegalArgumentException(
              ("%s is the same on every machine; put {name}, {machine} or {label:NAME} into it, or"
                      + " demand it with 'also'")
                  .formatted(fixed));
        });
  }

  /** Fills {@link #gauges}, and returns the thresholds. */
  private long[] measure() {
    List<Long> least = new ArrayList<>(List.of(0L));
    for (int i = 0; i < size.names().size(); i++) {
      least.add(size.number(i));
    }
    for (Ask<Template> ask : local.stream().sorted(Comparator.comparing(Ask::isName)).toList()) {
      List<String> dimensions = ask.size().isEmpty() ? List.of("") : ask.size().names();
      for (int i = 0; i < dimensions.size(); i++) {
        gauges.add(new Gauge(ask.candidates(), ask.count(), ask.isName(), dimensions.get(i)));
        least.add(ask.isName() ? ask.count() : ask.size().isEmpty() ? 0 : ask.size().number(i));
      }
    }
    return least.stream().mapToLong(Long::longValue).toArray();
  }

  /** The same on machines that have these labels. */
  Needs requiring(List<String> labels) {
    if (labels.isEmpty()) {
      return this;
    }
    Eligible fewer = eligible.matching(eligible.selector().requiring(labels));
    return new Needs(size, fewer, strategy, shared, local);
  }

  public Size size() {
    return size;
  }

  public Eligible eligible() {
    return eligible;
  }

  public Strategy strategy() {
    return strategy;
  }

  public List<Ask<Key>> shared() {
    return shared;
  }

  public List<Ask<Template>> local() {
    return local;
  }

  /** The shared demands, and then the local ones. */
  public Stream<Ask<?>> asks() {
    return Stream.concat(shared.stream(), local.stream());
  }

  /** The candidates of the local demands. */
  public Stream<Template> templates() {
    return local.stream().flatMap(ask -> ask.candidates().stream());
  }

  /** What describes the local demands to an index. Those for names come last. */
  public List<Gauge> gauges() {
    return gauges;
  }

  /**
   * The least that a machine must measure: 0 for being usable, each dimension of the size, and each
   * gauge. The caller must not change it.
   */
  public long[] thresholds() {
    return thresholds;
  }

  /** How many allocations the task's row gets for them. */
  public int allocations() {
    int all = 1;
    for (Ask<Key> ask : shared) {
      all += ask.count();
    }
    for (Ask<Template> ask : local) {
      all += ask.count();
    }
    return all;
  }

  /** The estimated heap size. */
  public long bytes() {
    return bytes;
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof Needs that
            && hash == that.hash
            && size.equals(that.size)
            && eligible.equals(that.eligible)
            && strategy.equals(that.strategy)
            && shared.equals(that.shared)
            && local.equals(that.local));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  /** What it takes of a machine, and under it. */
  @Override
  public String toString() {
    return size + local.stream().map(ask -> " and " + ask).collect(Collectors.joining());
  }
}
