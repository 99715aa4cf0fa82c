package dev.ordinal.scheduler.chain;

import com.google.common.primitives.Doubles;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ranks instances by numbers in their attributes.
 *
 * <p>Managers do not publish an instance's load, but its <em>slack</em>: what its tasks have
 * reserved, less what they use. The unused amount is then the free amount plus the slack. So a new
 * task counts with its reservation from the moment of its placement, and a burst of tasks does not
 * pile up on the instance that was idlest at the last measurement.
 */
@Internal
public final class MeasuredLoad {
  /** Tasks often reserve no CPU. Each of the group then counts as a tenth of a core. */
  private static final long CPU_OF_SIBLING = 100;

  private MeasuredLoad() {}

  /** Returns the name of the attribute with the slack, in CPU units or MiB. It may be negative. */
  public static String slack(Strategy.Amount amount) {
    return "ecs.ordinal.slack." + amount.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the amounts by whose measured use these rules rank. */
  public static List<Strategy.Amount> amounts(Rules rules) {
    return rules.strategies().stream()
        .flatMap(each ->
            each instanceof Strategy.LeastLoaded(Strategy.Amount amount)
                ? Stream.of(amount)
                : Stream.empty())
        .toList();
  }

  /** Returns a number that is lowest for the idlest instance. It has this many of the group. */
  static long load(Instance instance, Strategy.Amount amount, long siblings) {
    int slack = number(instance, slack(amount)).map(Double::intValue).orElse(0);
    return siblings * (amount == Strategy.Amount.CPU ? CPU_OF_SIBLING : 1)
        - instance.free().of(amount)
        - slack;
  }

  /** Returns a number that is lowest for the instance that the strategy likes best. */
  static long rank(Instance instance, Strategy.ByNumber strategy) {
    return number(instance, strategy.attribute())
        // Adding zero gives both zeros the same bits.
        .map(value -> Double.doubleToLongBits((strategy.highest() ? -value : value) + 0.0))
        .map(bits -> bits < 0 ? bits ^ Long.MAX_VALUE : bits)
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the value of an attribute, if that is a number. */
  public static Optional<Double> number(Instance instance, String attribute) {
    return Optional.ofNullable(instance.attribute(attribute))
        .map(Doubles::tryParse)
        .filter(Double::isFinite);
  }
}
