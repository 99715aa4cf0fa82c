package dev.ordinal.testkit.reference;

import dev.ordinal.testkit.reference.model.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A scenario is a sequence of operations, which runs on the product and the reference together. */
public record Scenario(long seed, List<Step> steps) {
  private static final int STEPS = 200;

  /** An operation with at least this weight is part of every scenario. */
  private static final int COMMON_WEIGHT = 5;

  /** One of this many seeds has a {@link Rogue}, which sends its plans after every few steps. */
  private static final int ROGUE_SEEDS = 8;

  private static final int ROGUE_STEPS = 4;

  /**
   * One of this many seeds has policies of {@code arrange} and {@code fill}. Half of them are
   * crowded.
   */
  private static final int POLICY_SEEDS = 4;

  private static final int CROWDED_STEPS = 60;

  /** An odd seed that is not crowded has a step of {@link Racing} after this many others. */
  private static final int RACE_STEPS = 16;

  private static final int SHRINKING_RUNS_MAX = 150;

  /** A step draws its arguments from its own seed, so it can run without the steps before it. */
  record Step(Operation operation, long seed) {}

  /**
   * The result of a run.
   *
   * @param comparisons how often the order between two schedulers was checked
   */
  record Result(@Nullable Throwable failure, int steps, List<String> transcript, int comparisons) {
    /** Returns the kind of its failure; empty if it has none. */
    String kind() {
      return switch (failure) {
        case null -> "";
        case Violation broken -> broken.kind;
        default -> failure.getClass().getSimpleName();
      };
    }
  }

  /** Each seed leaves out half of the rare operations, so that no fault hides all others. */
  public static Scenario of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean hasPolicies = (seed + 1) % POLICY_SEEDS == 0;
    boolean isCrowded = (seed + 1) % (2 * POLICY_SEEDS) == 0;
    ToIntFunction<Operation> weight = each -> isCrowded ? each.crowdedWeight() : each.weight;
    List<Operation> lots =
        Stream.of(Operation.values())
            .filter(each -> weight.applyAsInt(each) > 0)
            .filter(each -> weight.applyAsInt(each) >= COMMON_WEIGHT || random.nextBoolean())
            .flatMap(each -> Collections.nCopies(weight.applyAsInt(each), each).stream())
            .toList();
    List<Step> steps = new ArrayList<>();
    if (hasPolicies) {
      steps.add(new Step(Operation.START_POLICIES, 0));
    }
    while (steps.size() < (isCrowded ? CROWDED_STEPS : STEPS)) {
      steps.add(new Step(lots.get(random.nextInt(lots.size())), random.nextLong()));
    }
    if (seed % ROGUE_SEEDS == 0) {
      for (int index = STEPS; index >= 0; index -= ROGUE_STEPS) {
        steps.add(index, new Step(Operation.ROGUE_PLANS, random.nextLong()));
      }
    }
    if (seed % 2 == 1 && !isCrowded) {
      for (int index = STEPS; index > 0; index -= RACE_STEPS) {
        Operation race = random.nextInt(4) == 0 ? Operation.REBOOT : Operation.STOP_TOO_LATE;
        steps.add(index, new Step(race, random.nextLong()));
      }
    }
    steps.add(new Step(Operation.RECOVER, 0));
    steps.add(new Step(Operation.ASK, 0));
    return new Scenario(seed, steps);
  }

  /** Reads what {@link #stepsText} has written. */
  static Scenario parse(long seed, String text) {
    return new Scenario(
        seed,
        Stream.of(text.strip().split("\\s+", -1))
            .map(step -> step.split(":", 2))
            .map(parts -> new Step(Operation.valueOf(parts[0]), Long.parseLong(parts[1])))
            .toList());
  }

  /** Returns indented lines of words {@code OPERATION:SEED}. */
  String stepsText() {
    return steps.stream()
        .map(step -> step.operation + ":" + step.seed)
        .gather(Gatherers.windowFixed(4))
        .map(line -> "  " + String.join(" ", line) + "\n")
        .collect(Collectors.joining());
  }

  Result run() {
    try (World world = new World(seed)) {
      Throwable failure = null;
      int begun = 0;
      try {
        for (Step step : steps) {
          begun++;
          world.random = new SplittableRandom(step.seed);
          step.operation.run(world);
          world.rest();
        }
      } catch (AssertionError | RuntimeException broken) {
        failure = broken;
      }
      return new Result(failure, begun, world.product.transcript, world.model.comparisons());
    }
  }

  /** Says which promise the product breaks with a seed; empty if none. */
  public static final class BrokenPromise implements LongFunction<String> {
    private final LongFunction<Scenario> scenarios;

    /** Generates the steps of each seed. */
    public BrokenPromise() {
      scenarios = Scenario::of;
    }

    /** Runs recorded steps. The seed then chooses only the cluster and its timing. */
    public BrokenPromise(String steps) {
      scenarios = seed -> parse(seed, steps);
    }

    @Override
    public String apply(long seed) {
      Result result = scenarios.apply(seed).run();
      return result.failure == null ? "" : result.kind() + ": " + result.failure.getMessage();
    }
  }

  /** Returns the steps that a failing seed needs, as text. */
  public static final class ShrunkSteps implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      Scenario whole = of(seed);
      return whole.shrunkTo(whole.run()).stepsText();
    }
  }

  /** Runs it, and throws with the transcript of the shortest part that still fails. */
  Result check() {
    Result result = run();
    if (result.failure == null) {
      return result;
    }

    Result shortest = shrunkTo(result).run();
    throw new AssertionError(
        ("seed %d fails with %s%n%d steps are enough:%n%s%n%s%nRepeat it with:"
                + " .ci/check --long ReferenceSweepIT#unusedSeedsAgree -Dordinal.seed=%1$d")
            .formatted(
                seed,
                result.failure,
                shortest.steps,
                String.join("\n", shortest.transcript),
                shortest.failure),
        shortest.failure);
  }

  private Scenario shrunkTo(Result failed) {
    return new Scenario(seed, steps.subList(0, failed.steps))
        .shrunk(part -> part.run().kind().equals(failed.kind()));
  }

  /** Leaves out ever smaller blocks of steps, as long as the rest still fails. */
  Scenario shrunk(Predicate<Scenario> fails) {
    List<Step> kept = steps;
    int runs = 0;
    for (int size = Integer.highestOneBit(kept.size()); size > 0; size /= 2) {
      for (int until = kept.size(); until > 0 && runs++ < SHRINKING_RUNS_MAX; until -= size) {
        List<Step> fewer = new ArrayList<>(kept);
        fewer.subList(Math.max(0, until - size), until).clear();
        kept = fails.test(new Scenario(seed, fewer)) ? fewer : kept;
      }
    }
    return new Scenario(seed, kept);
  }
}
