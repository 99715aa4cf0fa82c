package dev.ordinal.manager.waiting;

import dev.ordinal.common.Internal;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Names a rule that keeps work from preempting.
 *
 * @param subject the share or group that the rule protects; empty if its sentence names none
 */
@Internal
public record Objection(Rule rule, String subject) {

  /** The most specific rule comes first. */
  public enum Rule {
    FAILING,
    GUARANTEE,
    PREEMPTED_BEFORE,
    MIN_RUN_TIME,
    PROTECTED,
    HEALTHY_MINIMUM,
    STOP_TIMEOUT,
    SCOPE,
    RANK
  }

  public Objection(Rule rule) {
    this(rule, "");
  }

  /** Returns one sentence for each rule among these objections. */
  public static List<String> sentences(Collection<Objection> objections) {
    Map<Rule, Objection> first = new EnumMap<>(Rule.class);
    objections.forEach(each -> first.putIfAbsent(each.rule, each));
    return first.values().stream().map(Objection::sentence).toList();
  }

  private String sentence() {
    return switch (rule) {
      case FAILING -> "Its tasks keep failing, so it may not preempt now.";
      case GUARANTEE -> "The guarantee of share %s protects tasks in its way.".formatted(subject);
      case PREEMPTED_BEFORE ->
          "It was preempted itself, so it may not take share %s below a guarantee."
              .formatted(subject);
      case MIN_RUN_TIME ->
          "Tasks of %s have not had the minimum run time of 'ordinal cluster preemption'."
              .formatted(subject);
      case PROTECTED -> "Tasks of %s are protected.".formatted(subject);
      case HEALTHY_MINIMUM -> "The healthy minimum of %s protects its tasks.".formatted(subject);
      case STOP_TIMEOUT -> "Tasks of %s may take too long to stop.".formatted(subject);
      case SCOPE -> "The preemption of a queue stops only tasks of jobs.";
      case RANK -> "Tasks of equal or higher precedence and priority give way only to a guarantee.";
    };
  }
}
