package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaSpec;
import io.fabric8.kubernetes.api.model.ScopeSelector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Finds the requests that a namespace's quota will reject. Kubernetes checks quotas after the
 * webhook, so such a request would keep its charge until that lapses. One that the webhook refuses
 * cannot take effect, and needs none. In doubt, a request passes.
 */
public record Quotas(List<ResourceQuota> all) {
  private static final String LIMITS = "limits.";

  /** Why a quota rejects the creation of this pod, in Kubernetes' words. */
  public Optional<String> objectionToCreating(Pod pod) {
    Amounts requests = Resources.request(pod);
    Amounts limits = Resources.limitsAtLeast(pod);
    return objection(pod, name -> amountOf(name.startsWith(LIMITS) ? limits : requests, name));
  }

  /** The same for a resize. */
  public Optional<String> objectionToResizing(Pod before, Pod after) {
    Amounts old = Resources.request(before);
    Amounts size = Resources.resizedRequest(after);
    return objection(
        after, name -> name.startsWith(LIMITS) ? 0 : amountOf(size, name) - amountOf(old, name));
  }

  private static long amountOf(Amounts amounts, String name) {
    return amounts.toMap().getOrDefault(resource(name), 0L);
  }

  private static String resource(String name) {
    return name.replaceFirst("^(requests\\.|limits\\.|count/)", "");
  }

  private Optional<String> objection(Pod pod, ToLongFunction<String> growth) {
    return all.stream()
        .filter(quota -> quota.getStatus() != null && applies(quota.getSpec(), pod))
        .flatMap(quota ->
            quota.getStatus().getHard().entrySet().stream()
                .flatMap(hard -> excess(quota, hard, growth.applyAsLong(hard.getKey())).stream()))
        .findFirst();
  }

  private static Optional<String> excess(
      ResourceQuota quota, Map.Entry<String, Quantity> hard, long growth) {
    String name = hard.getKey();
    String resource = resource(name);
    Quantity used = quota.getStatus().getUsed().get(name);
    if (growth <= 0
        || used == null
        || growth
            <= Resources.amount(resource, hard.getValue()) - Resources.amount(resource, used)) {
      return Optional.empty();
    }
    return Optional.of(
        "exceeded quota: %1$s, requested: %2$s=%3$s, used: %2$s=%4$s, limited: %2$s=%5$s"
            .formatted(
                quota.getMetadata().getName(),
                name,
                Resources.quantity(resource, growth),
                used,
                hard.getValue()));
  }

  private static boolean applies(ResourceQuotaSpec quota, Pod pod) {
    ScopeSelector selector =
        Objects.requireNonNullElseGet(quota.getScopeSelector(), ScopeSelector::new);
    return quota.getScopes().stream().allMatch(scope -> isIn(pod, scope, "Exists", List.of()))
        && selector.getMatchExpressions().stream()
            .allMatch(each -> isIn(pod, each.getScopeName(), each.getOperator(), each.getValues()));
  }

  private static boolean isIn(Pod pod, String scope, String operator, List<String> values) {
    boolean hasDeadline = pod.getSpec().getActiveDeadlineSeconds() != null;
    String quality = Objects.requireNonNullElse(Resources.status(pod).getQosClass(), "");
    String priority = Objects.requireNonNullElse(pod.getSpec().getPriorityClassName(), "");
    return switch (scope + " " + operator) {
      case "Terminating Exists" -> hasDeadline;
      case "NotTerminating Exists" -> !hasDeadline;
      case "BestEffort Exists" -> quality.equals("BestEffort");
      case "NotBestEffort Exists" -> quality.equals("Burstable") || quality.equals("Guaranteed");
      case "PriorityClass Exists" -> !priority.isEmpty();
      case "PriorityClass DoesNotExist" -> priority.isEmpty();
      case "PriorityClass In" -> !priority.isEmpty() && values.contains(priority);
      case "PriorityClass NotIn" -> !values.contains(priority);
      default -> false;
    };
  }
}
