package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts Kubernetes' resources to amounts: thousandths of a CPU, and whole units of all else.
 *
 * <p>The rules are those of the scheduler of Kubernetes 1.34, see {@code PodRequests} in its
 * package {@code component-helpers/resource}. Like that, this adds exactly and rounds up last.
 */
public final class Resources {
  private static final String CPU = "cpu";
  private static final String MEMORY = "memory";
  private static final BigDecimal AMOUNT_MAX = BigDecimal.valueOf(Long.MAX_VALUE);
  private static final int NAME_LENGTH_MAX = 63;

  /** A pool has at most 2 KiB, including its key. */
  private static final int TEXT_LENGTH_MAX = 1500;

  private Resources() {}

  static Amounts allocatable(Node node) {
    return amounts(exact(node.getStatus() == null ? null : node.getStatus().getAllocatable()));
  }

  /** What a pod takes of its node. */
  public static Amounts request(Pod pod) {
    return request(
        pod, status(pod).getConditions().stream().anyMatch(each -> rejectsSize(each, pod)));
  }

  /** Unlike the scheduler, this ignores a verdict on an earlier size. The present one may fit. */
  private static boolean rejectsSize(PodCondition verdict, Pod pod) {
    Long judged = verdict.getObservedGeneration();
    return "PodResizePending".equals(verdict.getType())
        && "Infeasible".equals(verdict.getReason())
        && (judged == null || judged.equals(pod.getMetadata().getGeneration()));
  }

  /** What it takes with a new size. The verdict in its status is about an earlier one. */
  public static Amounts resizedRequest(Pod pod) {
    return request(pod, false);
  }

  private static Amounts request(Pod pod, boolean isInfeasible) {
    Map<String, BigDecimal> sidecars = new TreeMap<>();
    Map<String, BigDecimal> starting = new TreeMap<>();
    for (Container init : pod.getSpec().getInitContainers()) {
      if ("Always".equals(init.getRestartPolicy())) {
        sidecars = sum(sidecars, running(init, status(pod), isInfeasible));
      } else {
        // It runs beside the sidecars that are listed before it.
        starting = max(starting, sum(sidecars, requests(init.getResources())));
      }
    }
    Map<String, BigDecimal> running = sidecars;
    for (Container container : pod.getSpec().getContainers()) {
      running = sum(running, running(container, status(pod), isInfeasible));
    }
    Map<String, BigDecimal> total = max(starting, running);
    requests(pod.getSpec().getResources())
        .forEach((name, amount) -> {
          if (name.equals(CPU) || name.equals(MEMORY) || name.startsWith("hugepages-")) {
            total.put(name, amount);
          }
        });
    total.put("pods", BigDecimal.ONE);
    return amounts(sum(total, exact(pod.getSpec().getOverhead())));
  }

  /** During a resize, a container takes the largest of its wanted, granted and actual sizes. */
  private static Map<String, BigDecimal> running(
      Container container, PodStatus pod, boolean isInfeasible) {
    Map<String, BigDecimal> wanted = requests(container.getResources());
    List<ContainerStatus> reported =
        Stream.concat(pod.getContainerStatuses().stream(), pod.getInitContainerStatuses().stream())
            .filter(each -> container.getName().equals(each.getName()))
            .filter(each -> each.getResources() != null)
            .toList();
    if (reported.isEmpty()) {
      return wanted;
    }
    ContainerStatus status = reported.getFirst();
    Map<String, BigDecimal> held =
        max(requests(status.getResources()), exact(status.getAllocatedResources()));
    return isInfeasible ? held : max(wanted, held);
  }

  private static PodStatus status(Pod pod) {
    return Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
  }

  private static Map<String, BigDecimal> requests(@Nullable ResourceRequirements resources) {
    return exact(resources == null ? null : resources.getRequests());
  }

  private static Map<String, BigDecimal> exact(@Nullable Map<String, Quantity> quantities) {
    Map<String, BigDecimal> exact = new TreeMap<>();
    if (quantities != null) {
      quantities.forEach((name, quantity) ->
          exact.put(name, quantity.getNumericalAmount().min(AMOUNT_MAX).max(BigDecimal.ZERO)));
    }
    return exact;
  }

  private static Map<String, BigDecimal> sum(Map<String, BigDecimal> a, Map<String, BigDecimal> b) {
    return merge(a, b, BigDecimal::add);
  }

  private static Map<String, BigDecimal> max(Map<String, BigDecimal> a, Map<String, BigDecimal> b) {
    return merge(a, b, BigDecimal::max);
  }

  static Amounts max(Amounts a, Amounts b) {
    return Amounts.of(merge(a.toMap(), b.toMap(), Math::max));
  }

  private static <T> Map<String, T> merge(Map<String, T> a, Map<String, T> b, BinaryOperator<T> f) {
    Map<String, T> merged = new TreeMap<>(a);
    b.forEach((name, amount) -> merged.merge(name, amount, f));
    return merged;
  }

  /** If a pool could not hold all resources, this leaves out the last extended ones. */
  private static Amounts amounts(Map<String, BigDecimal> exact) {
    List<Map.Entry<String, BigDecimal>> standardFirst =
        exact.entrySet().stream()
            .filter(each -> each.getValue().signum() > 0)
            .sorted(Comparator.comparing(each -> each.getKey().contains("/")))
            .limit(Amounts.DIMENSIONS_MAX)
            .toList();
    Amounts amounts = Amounts.NONE;
    for (Map.Entry<String, BigDecimal> each : standardFirst) {
      BigDecimal units = each.getValue().movePointRight(each.getKey().equals(CPU) ? 3 : 0);
      long whole = units.setScale(0, RoundingMode.CEILING).min(AMOUNT_MAX).longValueExact();
      Amounts more = amounts.and(dimension(each.getKey()), whole);
      if (more.toString().length() > TEXT_LENGTH_MAX) {
        break;
      }
      amounts = more;
    }
    return amounts;
  }

  /** A name that a dimension cannot have is shortened, and ends with its hash. */
  private static String dimension(String resource) {
    String legal = resource.replaceAll("[^A-Za-z0-9._/-]", "_");
    if (legal.equals(resource) && !legal.isEmpty() && legal.length() <= NAME_LENGTH_MAX) {
      return resource;
    }
    String hash = "-%08x".formatted(resource.hashCode());
    return legal.substring(0, Math.min(legal.length(), NAME_LENGTH_MAX - hash.length())) + hash;
  }

  /** An amount as people write it in a manifest, such as {@code 500m} or {@code 2Gi}. */
  static String quantity(String dimension, long amount) {
    if (dimension.equals(CPU)) {
      return amount % 1000 == 0 ? Long.toString(amount / 1000) : amount + "m";
    }
    boolean isBytes = dimension.matches("memory|ephemeral-storage|hugepages-.*");
    int steps = isBytes && amount > 0 ? Math.min(4, Long.numberOfTrailingZeros(amount) / 10) : 0;
    return (amount >> (10 * steps)) + List.of("", "Ki", "Mi", "Gi", "Ti").get(steps);
  }
}
