package dev.ordinal.kubernetes;

import com.google.common.base.Throwables;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The pods and nodes of Kubernetes: from a cache that may be stale, or from the API server. */
final class Cluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
  private static final long PAGE_SIZE = 500;

  private final KubernetesClient client;
  private final Map<Subject, Observation> cache = new ConcurrentHashMap<>();
  private final List<SharedIndexInformer<?>> informers = new CopyOnWriteArrayList<>();
  private final AtomicReference<@Nullable String> problem = new AtomicReference<>();

  Cluster(Config config) {
    // Callers repeat what fails. The pause before a watch reconnects grows to 32 times this.
    config.setRequestRetryBackoffLimit(0);
    config.setWatchReconnectInterval(100);
    this.client = new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Fills the cache and keeps it current. {@code changed} must not block. */
  void follow(Consumer<Subject> changed) {
    follow(client.nodes(), new Summaries<>(NodeState::of, Node::new, changed));
    follow(client.pods().inAnyNamespace(), new Summaries<>(PodState::of, Pod::new, changed));
  }

  private <R extends HasMetadata> void follow(Informable<R> kind, Summaries<R> summaries) {
    SharedIndexInformer<R> informer = kind.withLimit(PAGE_SIZE).runnableInformer(0);
    informers.add(informer);
    var _ =
        informer
            .itemStore(summaries)
            .removeNamespaceIndex()
            .exceptionHandler((_, failure) -> {
              note(failure);
              return true;
            })
            .start();
  }

  /** An informer retries several times a second, so only a new kind of failure is logged. */
  private void note(Throwable failure) {
    String now = describe(failure);
    if (!now.equals(problem.getAndSet(now))) {
      LOG.warn(now);
    }
  }

  /** The library wraps what the network reported in several exceptions that say nothing. */
  private String describe(Throwable failure) {
    Throwable cause =
        Throwables.getCausalChain(failure).stream()
            .filter(each -> each instanceof IOException && each.getClass() != IOException.class)
            .findFirst()
            .orElse(failure);
    return "cannot read the API server at %s: %s".formatted(client.getMasterUrl(), cause);
  }

  String whyNotLoaded() {
    return Objects.requireNonNullElse(
        problem.get(), "waiting for the nodes and pods from " + client.getMasterUrl());
  }

  boolean isLoaded() {
    return !informers.isEmpty() && informers.stream().allMatch(SharedIndexInformer::hasSynced);
  }

  Set<Subject> cachedSubjects() {
    return cache.keySet();
  }

  Observation cached(Subject subject) {
    return cache.getOrDefault(subject, new Missing(subject));
  }

  /** A read without a resource version is linearizable. */
  Observation read(Subject subject) {
    try {
      return get(subject);
    } catch (KubernetesClientException e) {
      throw new IllegalStateException(describe(e), e);
    }
  }

  private Observation get(Subject subject) {
    return switch (subject) {
      case PodName(String namespace, String name) -> {
        Pod pod = client.pods().inNamespace(namespace).withName(name).get();
        yield pod == null ? new Missing(subject) : PodState.of(pod);
      }
      case NodeName(String name) -> {
        Node node = client.nodes().withName(name).get();
        yield node == null ? new Missing(subject) : NodeState.of(node);
      }
    };
  }

  Map<Subject, Observation> readNodes() {
    return readAll(client.nodes()::list, NodeState::of);
  }

  Map<Subject, Observation> readPods() {
    return readAll(client.pods().inAnyNamespace()::list, PodState::of);
  }

  private static <R extends HasMetadata> Map<Subject, Observation> readAll(
      Function<ListOptions, KubernetesResourceList<R>> list, Function<R, Observation> summary) {
    Map<Subject, Observation> all = new LinkedHashMap<>();
    ListOptions options = new ListOptions();
    options.setLimit(PAGE_SIZE);
    do {
      KubernetesResourceList<R> page = list.apply(options);
      page.getItems().stream().map(summary).forEach(each -> all.put(each.subject(), each));
      options.setContinue(page.getMetadata().getContinue());
    } while (options.getContinue() != null && !options.getContinue().isEmpty());
    return all;
  }

  Pod parsePod(JsonNode json) {
    return client.getKubernetesSerialization().convertValue(json, Pod.class);
  }

  @Override
  public void close() {
    informers.forEach(SharedIndexInformer::close);
    client.close();
  }

  /** Puts a summary of each object into the cache. The informer keeps only its name and version. */
  private final class Summaries<R extends HasMetadata> extends BasicItemStore<R> {
    private final Function<R, Observation> summary;
    private final Supplier<R> empty;
    private final Consumer<Subject> changed;

    Summaries(Function<R, Observation> summary, Supplier<R> empty, Consumer<Subject> changed) {
      super(Cache::metaNamespaceKeyFunc);
      this.summary = summary;
      this.empty = empty;
      this.changed = changed;
    }

    @Override
    public @Nullable R put(String key, R object) {
      Observation seen = summary.apply(object);
      cache.put(seen.subject(), seen);
      changed.accept(seen.subject());
      ObjectMeta meta = new ObjectMeta();
      meta.setNamespace(object.getMetadata().getNamespace());
      meta.setName(object.getMetadata().getName());
      meta.setResourceVersion(object.getMetadata().getResourceVersion());
      R stub = empty.get();
      stub.setMetadata(meta);
      return super.put(key, stub);
    }

    @Override
    public @Nullable R remove(String key) {
      String[] parts = key.split("/", 2);
      Subject subject = parts.length == 2 ? new PodName(parts[0], parts[1]) : new NodeName(key);
      cache.remove(subject);
      changed.accept(subject);
      return super.remove(key);
    }
  }
}
