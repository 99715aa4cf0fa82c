package dev.ordinal.batch.aws;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskLimits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds the fields that a submission takes from its job definition, unless it has its own. */
record JobTerms(
    Map<String, String> parameters,
    @Nullable Retries retryStrategy,
    @Nullable Timeout timeout,
    @Nullable Boolean propagateTags,
    @JsonAlias("schedulingPriorityOverride") @Nullable Integer schedulingPriority) {
  private static final int RULES_MAX = 5;

  JobTerms {
    parameters = parameters == null ? new TreeMap<>() : new TreeMap<>(parameters);
  }

  record Retries(@Nullable Integer attempts, @Nullable List<OnExit> evaluateOnExit) {}

  record OnExit(
      @Nullable String onExitCode,
      @Nullable String onReason,
      @Nullable String onStatusReason,
      @Nullable String action) {
    private RetryRule rule() {
      String word = ApiRequest.given(action, "action").toUpperCase(Locale.ROOT);
      if (!word.equals("RETRY") && !word.equals("EXIT")) {
        throw EcsException.client("action is RETRY or EXIT, not '%s'.", action);
      } else if (onExitCode != null && !onExitCode.matches("\\d+|\\d*\\*")) {
        throw EcsException.client("onExitCode is like 137 or 13*, not '%s'.", onExitCode);
      }
      return new RetryRule(onExitCode, onReason, onStatusReason, word.equals("RETRY"));
    }
  }

  record Timeout(@Nullable Long attemptDurationSeconds) {}

  JobTerms or(JobTerms defined) {
    Map<String, String> all = new TreeMap<>(defined.parameters);
    all.putAll(parameters);
    return new JobTerms(
        all,
        retryStrategy == null || retryStrategy.equals(new Retries(null, null))
            ? defined.retryStrategy
            : retryStrategy,
        limits().runSeconds() == null ? defined.timeout : timeout,
        propagateTags == null ? defined.propagateTags : propagateTags,
        schedulingPriority == null ? defined.schedulingPriority : schedulingPriority);
  }

  int retries() {
    int attempts =
        retryStrategy == null ? 1 : Objects.requireNonNullElse(retryStrategy.attempts, 1);
    if (attempts < 1) {
      throw EcsException.client("attempts must be 1 or more, not %d.", attempts);
    }
    return attempts - 1;
  }

  /** A single attempt leaves nothing to decide, but clients send rules for it too. */
  List<RetryRule> rules() {
    List<RetryRule> rules =
        Optional.ofNullable(retryStrategy).stream()
            .flatMap(each -> ApiRequest.orEmpty(each.evaluateOnExit).stream())
            .map(OnExit::rule)
            .toList();
    if (rules.size() > RULES_MAX) {
      throw EcsException.client(
          "evaluateOnExit has at most %d entries, not %d.", RULES_MAX, rules.size());
    }
    return retries() == 0 ? List.of() : rules;
  }

  TaskLimits limits() {
    return new TaskLimits(timeout == null ? null : timeout.attemptDurationSeconds, null);
  }
}
