package dev.ordinal.testkit.judge;

import org.jspecify.annotations.Nullable;

/** A simulated cluster has broken a rule. The message has the seed and the events before. */
public final class BrokenRule extends AssertionError {
  private static final long serialVersionUID = 1;

  private final String rule;

  BrokenRule(String rule, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.rule = rule;
  }

  public String rule() {
    return rule;
  }
}
