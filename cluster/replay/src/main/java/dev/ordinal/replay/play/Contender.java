package dev.ordinal.replay.play;

import dev.ordinal.demo.engine.Strategies;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.kit.Policy;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** A scheduler that a trace is played against. */
public sealed interface Contender {
  /** The names of the shipped ones, for messages. */
  String SHIPPED =
      "batch, batch-preempt, first-fit, best-fit, fullest-of-8, least-fragmented, random";

  String name();

  default Contender named(String other) {
    return switch (this) {
      case Batch(_, boolean preempts) -> new Batch(other, preempts);
      case OfPolicy(_, Supplier<Policy> policy) -> new OfPolicy(other, policy);
      case OfPlanner(_, Supplier<Planner> planner) -> new OfPlanner(other, planner);
    };
  }

  /** The batch scheduler, which gets each task as a job. */
  record Batch(String name, boolean preempts) implements Contender {}

  /**
   * A scheduler of the kit, which gets the tasks in its queue.
   *
   * @param policy is called at each start of the scheduler
   */
  record OfPolicy(String name, Supplier<Policy> policy) implements Contender {}

  /**
   * A custom job scheduler, which gets each task as a job.
   *
   * @param planner starts a copy
   */
  record OfPlanner(String name, Supplier<Planner> planner) implements Contender {}

  /** Returns the shipped scheduler of this name, or throws {@link IllegalArgumentException}. */
  static Contender shipped(String name, Trace trace) {
    return switch (name) {
      case "batch" -> new Batch(name, false);
      case "batch-preempt" -> new Batch(name, true);
      default -> {
        Choice choice = Choice.by(strategy(name, trace));
        yield new OfPolicy(
            name,
            () ->
                Policy.ofWaiting(
                    (_, waiting) -> waiting.stream().map(task -> task.run(choice)).toList()));
      }
    };
  }

  private static Strategy strategy(String name, Trace trace) {
    Strategy.Scale scale =
        new Strategy.Scale(
            largest(trace, Resources::cpu),
            largest(trace, Resources::memory),
            largest(trace, Resources::gpuMilli));
    try {
      return Strategies.of(DemoPolicy.named(name), scale);
    } catch (IllegalArgumentException unknown) {
      throw new IllegalArgumentException(
          "there is no shipped scheduler '%s'; use %s".formatted(name, SHIPPED), unknown);
    }
  }

  private static long largest(Trace trace, ToLongFunction<Resources> resource) {
    return trace.instances().stream()
        .map(TraceInstance::capacity)
        .mapToLong(resource)
        .reduce(1, Math::max);
  }
}
