package dev.ordinal.journal.validation;

import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The meaning of a {@link Condition} for one key. */
public final class ConditionCheck {
  private static final KeyAge NEVER_WRITTEN = new KeyAge(0, 0);

  private ConditionCheck() {}

  /**
   * Whether {@code condition} holds for a key of its scope.
   *
   * @param version the key's current version; null if it does not exist, or the range is empty
   */
  public static boolean holds(Condition condition, @Nullable Version version) {
    if (version == null) {
      return holds(condition, null, null);
    }
    return holds(condition, VersionHeader.of(version), version.state().asValue());
  }

  /** {@code value} is only needed for a comparison of {@link Condition.Content}. */
  static boolean holds(
      Condition condition, @Nullable VersionHeader version, @Nullable Value value) {
    Condition.Comparison comparison = condition.comparison();
    KeyAge age = version == null ? NEVER_WRITTEN : version.knownAge();
    return switch (condition.operand()) {
      case Condition.ModifiedAt(long order) ->
          holds(comparison, Long.compare(version == null ? 0 : version.order(), order));
      case Condition.CreatedAt(long order) ->
          holds(comparison, Long.compare(age.createdAt(), order));
      case Condition.Writes(long count) -> holds(comparison, Long.compare(age.writes(), count));
      case Condition.LeaseId(long lease) ->
          holds(comparison, Long.compare(version == null ? 0 : version.lease(), lease));
      case Condition.Content(Value operand) ->
          value != null
              && holds(comparison, Arrays.compareUnsigned(value.bytes(), operand.bytes()));
    };
  }

  private static boolean holds(Condition.Comparison comparison, int sign) {
    return switch (comparison) {
      case EQUAL -> sign == 0;
      case NOT_EQUAL -> sign != 0;
      case LESS -> sign < 0;
      case GREATER -> sign > 0;
    };
  }
}
