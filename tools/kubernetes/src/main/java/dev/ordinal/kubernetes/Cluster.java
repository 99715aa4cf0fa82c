package dev.ordinal.kubernetes;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.kubernetes.plan.Charge;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.ClaimState;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Quotas;
import dev.ordinal.kubernetes.plan.Standing;
import dev.ordinal.kubernetes.plan.Subject;
import dev.ordinal.kubernetes.plan.Subject.ClaimName;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The objects of Kubernetes: from a cache that may be stale, or from the API server. */
final class Cluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * Each concurrent read needs a connection of its own. More of them only slow down an API server
   * that is saturated, until it fails to answer the heartbeat too.
   */
  static final int READS_MAX = 8;

  /** Each heartbeat reads this namespace, which lives as long as its cluster. */
  private static final String SYSTEM = "kube-system";

  private final KubernetesClient client;
  private final Map<String, String> selector;
  private final List<Reflector<?>> reflectors = new CopyOnWriteArrayList<>();
  private final Map<Subject, PodState> nominees = new ConcurrentHashMap<>();
  private final Semaphore reads = new Semaphore(READS_MAX, true);
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("cluster-", 1).daemon().factory());

  /** Why each task that fails at present does so. */
  private final Map<Task, String> failures = new ConcurrentHashMap<>();

  private volatile long answeredNanos = System.nanoTime() - SILENCE_MAX.toNanos();
  private volatile long troubledNanos = System.nanoTime();
  private volatile String uid = "";
  private boolean hasStarted;
  private boolean isSelectorUnused;
  private String claimsRefusal = "";

  private interface Task {
    void run() throws InterruptedException;
  }

  /** The shared nodes have all labels of {@code selector}. */
  Cluster(KubernetesClient client, Map<String, String> selector) {
    this.client = client;
    this.selector = selector;
  }

  /** Callers repeat what fails. */
  static KubernetesClient connect(Config config) {
    config.setRequestRetryBackoffLimit(0);
    config.setWatchReconnectLimit(0);
    config.setRequestTimeout((int) TIMEOUT.toMillis());
    config.setConnectionTimeout((int) TIMEOUT.toMillis());
    // With HTTP/2, a timeout would leave a silent connection in use for all later requests.
    config.setHttp2Disable(true);
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Fills the cache and keeps it current. {@code changed} must not block. */
  void follow(Consumer<Subject> changed) {
    repeat(() -> {
      if (!hasStarted) {
        add(new Reflector<>(NodeName.class, client.nodes(), this::summary), changed);
        add(new Reflector<>(PodName.class, client.pods().inAnyNamespace(), PodState::of), changed);
        hasStarted = true;
      }
      // The API for claims, or the right to it, may come later.
      if (!followsClaims() && mayReadClaims()) {
        var claims = client.resources(ResourceClaim.class).inAnyNamespace();
        add(new Reflector<>(ClaimName.class, claims, ClaimState::of), changed);
      }
      long began = System.nanoTime();
      uid = client.namespaces().withName(SYSTEM).require().getMetadata().getUid();
      if (problem().isPresent()) {
        troubledNanos = System.nanoTime();
      }
      answeredNanos = began;
      warnOfUnusedSelector();
    });
  }

  /** It is no reason to be unready, because an autoscaler may have removed all shared nodes. */
  private void warnOfUnusedSelector() {
    boolean isUnused = !selector.isEmpty() && problem().isEmpty() && sharedNodes() == 0;
    if (isUnused && !isSelectorUnused) {
      LOG.warn("no node has the labels {}, so no pod is checked", selector);
    }
    isSelectorUnused = isUnused;
  }

  private void add(Reflector<?> reflector, Consumer<Subject> changed) {
    reflectors.add(reflector);
    repeat(() -> reflector.followAWhile(seen -> note(seen, changed)));
  }

  private boolean mayReadClaims() {
    ListOptions one = new ListOptions();
    one.setLimit(1L);
    try {
      var _ = client.resources(ResourceClaim.class).inAnyNamespace().list(one);
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND
          && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      String why = describe(client, e);
      if (!why.equals(claimsRefusal)) {
        LOG.warn("devices are not checked: {}", why);
      }
      claimsRefusal = why;
      return false;
    }
  }

  /** Starts {@code task} at most once in a pause, and logs each new kind of failure. */
  private void repeat(Task task) {
    threads.execute(() -> {
      try {
        while (!threads.isShutdown()) {
          long due = System.nanoTime() + PAUSE.toNanos();
          attempt(task);
          Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void attempt(Task task) throws InterruptedException {
    try {
      task.run();
      failures.remove(task);
    } catch (RuntimeException e) {
      String why = describe(client, e);
      if (!why.equals(failures.put(task, why)) && !threads.isShutdown()) {
        LOG.warn(why);
      }
    }
  }

  private void note(Observation seen, Consumer<Subject> changed) {
    nominees.compute(
        seen.subject(), (_, _) -> seen instanceof PodState pod && pod.isNominee() ? pod : null);
    changed.accept(seen.subject());
  }

  /** The library wraps what the network reported in several exceptions that say nothing. */
  private static String describe(KubernetesClient client, Throwable failure) {
    Throwable cause =
        Throwables.getCausalChain(failure).stream()
            .filter(each -> each instanceof IOException && each.getClass() != IOException.class)
            .findFirst()
            .orElse(failure);
    return "cannot read the API server at %s: %s".formatted(client.getMasterUrl(), cause);
  }

  /** Why the cache or the API server cannot be relied on at present. */
  Optional<String> problem() {
    boolean answers = System.nanoTime() - answeredNanos < SILENCE_MAX.toNanos();
    if (answers && reflectors.stream().allMatch(Reflector::isFresh)) {
      return Optional.empty();
    }
    String waiting =
        answers
            ? "the cache of nodes, pods and claims is loading, or is over %d s old"
                .formatted(Reflector.AGE_MAX.toSeconds())
            : "waiting for the API server at " + client.getMasterUrl();
    return Optional.of(failures.values().stream().findAny().orElse(waiting));
  }

  /** What tells this cluster from others. It is known once there has been no {@link #problem}. */
  String uid() {
    return uid;
  }

  /** Whether a {@link #problem} has lasted beyond this reading of {@link System#nanoTime}. */
  boolean wasTroubledAfter(long nanos) {
    return troubledNanos - nanos > 0;
  }

  /** The callers of {@link #read} and {@link #readAll} that wait for their turn. */
  int waitingReaders() {
    return reads.getQueueLength();
  }

  /** The kinds that it follows, with nodes before pods. */
  List<Reflector<?>> reflectors() {
    return reflectors;
  }

  boolean followsClaims() {
    return reflectors.stream().anyMatch(each -> each.kind() == ClaimName.class);
  }

  long sharedNodes() {
    return reflectors.stream()
        .filter(each -> each.kind() == NodeName.class)
        .flatMap(each -> each.cache().values().stream())
        .filter(each -> each instanceof NodeState node && node.isShared())
        .count();
  }

  Stream<Subject> cachedSubjects() {
    return reflectors.stream().flatMap(each -> each.cache().keySet().stream());
  }

  Observation cached(Subject subject) {
    for (Reflector<?> each : reflectors) {
      if (each.kind().isInstance(subject)) {
        return each.cache().getOrDefault(subject, new Missing(subject));
      }
    }
    return new Missing(subject);
  }

  /** The pods that, by the cache, keep their nominated node against {@code claim}. */
  List<PodName> cachedNominees(Charge claim, Standing standing) {
    return nominees.values().stream()
        .filter(pod -> pod.keeps(claim, standing))
        .map(PodState::subject)
        .toList();
  }

  /**
   * Reads each object by its name. A linearizable list of one node's pods would be a single
   * request, but the API server may have to read all pods of the cluster for it.
   */
  Map<Subject, Observation> readAll(List<Subject> subjects) {
    List<Subject> distinct = subjects.stream().distinct().toList();
    // With all turns, one slow answer would hold up every other caller.
    int width = Math.clamp(distinct.size(), 1, READS_MAX / 2);
    Map<Subject, Observation> all = new LinkedHashMap<>();
    inTurn(
            width,
            () -> distinct.stream().gather(Gatherers.mapConcurrent(width, this::get)).toList())
        .forEach(seen -> all.put(seen.subject(), seen));
    return all;
  }

  /** A read without a resource version is linearizable. */
  Observation read(Subject subject) {
    return inTurn(1, () -> get(subject));
  }

  /** Those of the pod's namespace; none if they cannot be read, since they only save time. */
  Quotas quotas(PodName pod) {
    try {
      if (pod.isValid() && problem().isEmpty()) {
        var quotas = client.resourceQuotas().inNamespace(pod.namespace());
        return new Quotas(inTurn(1, () -> quotas.list().getItems()));
      }
    } catch (IllegalStateException e) {
      LOG.warn("{} is charged even if it is over its quota: {}", pod, e.getMessage());
    }
    return new Quotas(List.of());
  }

  /** Callers are served in order. If they took turns for each read, all would finish too late. */
  private <T> T inTurn(int width, Supplier<T> requests) {
    if (!Uninterruptibles.tryAcquireUninterruptibly(reads, width, TIMEOUT)) {
      throw new IllegalStateException(
          "the API server at %s is too slow: a read has waited %d s for earlier ones"
              .formatted(client.getMasterUrl(), TIMEOUT.toSeconds()));
    }
    try {
      return requests.get();
    } catch (KubernetesClientException e) {
      throw new IllegalStateException(describe(client, e), e);
    } finally {
      reads.release(width);
    }
  }

  private Observation get(Subject subject) {
    Optional<Observation> found =
        switch (subject) {
          case PodName(String namespace, String name) ->
              Optional.ofNullable(client.pods().inNamespace(namespace).withName(name).get())
                  .map(PodState::of);
          case NodeName(String name) ->
              Optional.ofNullable(client.nodes().withName(name).get()).map(this::summary);
          case ClaimName(String namespace, String name) -> {
            var claims = client.resources(ResourceClaim.class).inNamespace(namespace);
            yield Optional.ofNullable(claims.withName(name).get()).map(ClaimState::of);
          }
          case DeviceName _ -> Optional.empty();
        };
    return found.orElse(new Missing(subject));
  }

  private NodeState summary(Node node) {
    return NodeState.of(node, selector);
  }

  <T> T parse(JsonNode json, Class<T> type) {
    return client.getKubernetesSerialization().convertValue(json, type);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
