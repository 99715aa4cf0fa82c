package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts Kubernetes' resources to amounts: thousandths of a CPU, and whole units of all else.
 *
 * <p>The rules are those by which the kubelet admits pods, see {@code PodRequests} in Kubernetes'
 * package {@code component-helpers/resource}. Like that, this adds exactly and rounds up last.
 */
public final class Resources {
  private static final String CPU = "cpu";
  private static final String MEMORY = "memory";
  private static final BigDecimal AMOUNT_MAX = BigDecimal.valueOf(Long.MAX_VALUE);
  private static final int NAME_LENGTH_MAX = 63;
  private static final Pattern STANDARD =
      Pattern.compile("cpu|memory|pods|ephemeral-storage|hugepages-.*|.*kubernetes\\.io/.*");

  /** A pool has at most 2 KiB, including its key. */
  private static final int TEXT_LENGTH_MAX = 1500;

  private Resources() {}

  static Amounts allocatable(Node node) {
    return amounts(listed(node));
  }

  /** The dimensions that a node lists with an amount of 0, as when a device plugin has failed. */
  static Set<String> exhausted(Node node) {
    return listed(node).entrySet().stream()
        .filter(each -> each.getValue().signum() == 0)
        .map(each -> dimension(each.getKey()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<String, BigDecimal> listed(Node node) {
    return exact(node.getStatus() == null ? null : node.getStatus().getAllocatable());
  }

  static boolean isExtended(String dimension) {
    return !STANDARD.matcher(dimension).matches();
  }

  static Amounts standard(Amounts amounts) {
    return only(amounts, dimension -> !isExtended(dimension));
  }

  static Amounts only(Amounts amounts, Predicate<String> isKept) {
    Map<String, Long> kept = new TreeMap<>(amounts.toMap());
    return kept.keySet().removeIf(isKept.negate()) ? Amounts.of(kept) : amounts;
  }

  /** What a pod takes of its node. A resize counts unless the kubelet will never grant it. */
  static Amounts request(Pod pod) {
    return isResize(pod, "Infeasible") ? granted(pod) : resizedRequest(pod);
  }

  /** This ignores the kubelet's verdict on an earlier size, since the present one may fit. */
  static boolean isResize(Pod pod, String verdict) {
    return status(pod).getConditions().stream()
        .filter(each -> "PodResizePending".equals(each.getType()))
        .filter(each -> verdict.equals(each.getReason()))
        .map(each -> Optional.ofNullable(each.getObservedGeneration()))
        .anyMatch(
            judged -> judged.isEmpty() || judged.get().equals(pod.getMetadata().getGeneration()));
  }

  /** What it takes with a new size. The verdict in its status is about an earlier one. */
  public static Amounts resizedRequest(Pod pod) {
    Amounts wanted = total(pod, container -> requests(container.getResources()));
    return status(pod).getContainerStatuses().isEmpty() ? wanted : max(wanted, granted(pod));
  }

  /** The larger of the size that the kubelet has allocated, and the size that is in force. */
  static Amounts granted(Pod pod) {
    Function<Container, Map<String, BigDecimal>> allocated =
        container ->
            reported(pod, container)
                .map(each -> exact(each.getAllocatedResources()))
                .filter(each -> !each.isEmpty())
                .orElseGet(() -> requests(container.getResources()));
    Function<Container, Map<String, BigDecimal>> actual =
        container ->
            reported(pod, container)
                .map(ContainerStatus::getResources)
                .map(Resources::requests)
                .orElseGet(() -> allocated.apply(container));
    return max(total(pod, allocated), total(pod, actual));
  }

  /** No more than a quota counts as the pod's limits. */
  static Amounts limitsAtLeast(Pod pod) {
    if (pod.getSpec().getResources() != null) {
      return Amounts.NONE;
    }
    return amounts(
        pod.getSpec().getContainers().stream()
            .map(Container::getResources)
            .filter(Objects::nonNull)
            .map(each -> exact(each.getLimits()))
            .reduce(new TreeMap<>(), Resources::sum));
  }

  static long amount(String resource, Quantity quantity) {
    return amounts(exact(Collections.singletonMap(resource, quantity))).get(dimension(resource));
  }

  private static Optional<ContainerStatus> reported(Pod pod, Container container) {
    PodStatus status = status(pod);
    return Stream.concat(
            status.getContainerStatuses().stream(), status.getInitContainerStatuses().stream())
        .filter(each -> container.getName().equals(each.getName()))
        .findFirst();
  }

  private static Amounts total(Pod pod, Function<Container, Map<String, BigDecimal>> sizes) {
    Function<Container, Map<String, BigDecimal>> size =
        container -> withoutDevices(sizes.apply(container), pod, container);
    Map<String, BigDecimal> sidecars = new TreeMap<>();
    Map<String, BigDecimal> starting = new TreeMap<>();
    for (Container init : pod.getSpec().getInitContainers()) {
      if ("Always".equals(init.getRestartPolicy())) {
        sidecars = sum(sidecars, size.apply(init));
      } else {
        // It runs beside the sidecars that are listed before it.
        starting = max(starting, sum(sidecars, size.apply(init)));
      }
    }
    Map<String, BigDecimal> running = sidecars;
    for (Container container : pod.getSpec().getContainers()) {
      running = sum(running, size.apply(container));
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

  /** A resource claim may serve a container's request for an extended resource. */
  private static Map<String, BigDecimal> withoutDevices(
      Map<String, BigDecimal> size, Pod pod, Container container) {
    PodExtendedResourceClaimStatus claim = status(pod).getExtendedResourceClaimStatus();
    if (claim != null) {
      claim.getRequestMappings().stream()
          .filter(each -> container.getName().equals(each.getContainerName()))
          .forEach(each -> size.remove(each.getResourceName()));
    }
    return size;
  }

  static PodStatus status(Pod pod) {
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
    return a.covers(b) ? a : Amounts.of(merge(a.toMap(), b.toMap(), Math::max));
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
