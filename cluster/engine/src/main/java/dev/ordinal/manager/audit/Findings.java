package dev.ordinal.manager.audit;

import com.google.errorprone.annotations.FormatMethod;
import java.util.ArrayList;
import java.util.List;

/** The rules that one transaction breaks. */
final class Findings {
  private final long order;
  private final List<RuleViolation> violations = new ArrayList<>();

  Findings(long order) {
    this.order = order;
  }

  /** Adds a violation; {@code detail} is a format string. */
  @FormatMethod
  void add(RuleViolation.Kind kind, String detail, Object... words) {
    violations.add(new RuleViolation(order, kind, detail.formatted(words)));
  }

  List<RuleViolation> all() {
    return List.copyOf(violations);
  }
}
