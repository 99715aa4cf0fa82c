package dev.ordinal.kubernetes;

import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Subject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A cache with a summary of each object of one kind, which knows its own age. A silent watch looks
 * like an idle one, so this replaces its watch regularly. The library's informer does neither.
 */
final class Reflector<R extends HasMetadata> {
  static final Duration AGE_MAX = Duration.ofSeconds(30);

  private static final Duration WATCH = Duration.ofSeconds(10);

  /** An older cache could expire before a new watch has confirmed it, so it is listed again. */
  private static final Duration RESUMED_AGE_MAX = AGE_MAX.minus(WATCH).minusSeconds(2);

  private static final long PAGE_SIZE = 500;

  private final Class<? extends Subject> kind;
  private final FilterWatchListDeletable<R, ? extends KubernetesResourceList<R>, ?> api;
  private final Function<R, Observation> summary;
  private final Map<Subject, Observation> cache = new ConcurrentHashMap<>();
  private volatile long currentNanos = System.nanoTime() - AGE_MAX.toNanos();

  private long listedNanos = currentNanos;

  /** Where the next watch begins; empty if the objects must be listed first. */
  private volatile String version = "";

  private record Listing(Map<Subject, Observation> objects, String version) {}

  Reflector(
      Class<? extends Subject> kind,
      FilterWatchListDeletable<R, ? extends KubernetesResourceList<R>, ?> api,
      Function<R, Observation> summary) {
    this.kind = kind;
    this.api = api;
    this.summary = summary;
  }

  Class<? extends Subject> kind() {
    return kind;
  }

  Map<Subject, Observation> cache() {
    return cache;
  }

  boolean isFresh() {
    return isWithin(AGE_MAX, currentNanos);
  }

  private static boolean isWithin(Duration age, long nanos) {
    return System.nanoTime() - nanos < age.toNanos();
  }

  /** Reads all objects from the API server. */
  Map<Subject, Observation> readAll() {
    return list().objects();
  }

  private Listing list() {
    Map<Subject, Observation> all = new LinkedHashMap<>();
    ListOptions options = new ListOptions();
    options.setLimit(PAGE_SIZE);
    while (true) {
      KubernetesResourceList<R> page = api.list(options);
      page.getItems().stream().map(summary).forEach(each -> all.put(each.subject(), each));
      options.setContinue(page.getMetadata().getContinue());
      if (options.getContinue() == null || options.getContinue().isEmpty()) {
        return new Listing(all, page.getMetadata().getResourceVersion());
      }
    }
  }

  /** Follows the objects for the time of one watch. {@code changed} must not block. */
  void followAWhile(Consumer<Observation> changed) throws InterruptedException {
    if (version.isEmpty()
        || !(isWithin(RESUMED_AGE_MAX, currentNanos) || isWithin(RESUMED_AGE_MAX, listedNanos))) {
      Listing listing = list();
      List.copyOf(cache.keySet()).stream()
          .filter(subject -> !listing.objects().containsKey(subject))
          .forEach(subject -> put(new Missing(subject), changed));
      listing.objects().values().forEach(seen -> put(seen, changed));
      version = listing.version();
      listedNanos = System.nanoTime();
    }
    ListOptions options = new ListOptions();
    options.setResourceVersion(version);
    options.setTimeoutSeconds(AGE_MAX.toSeconds());
    long began = System.nanoTime();
    Events events = new Events(changed);
    try (Watch _ = api.watch(options, events)) {
      // Without a watch, a list is outdated at once.
      if (listedNanos - currentNanos > 0) {
        currentNanos = listedNanos;
      }
      if (!events.ended.await(WATCH.toNanos(), TimeUnit.NANOSECONDS)) {
        currentNanos = began;
      }
    } finally {
      events.onClose();
    }
  }

  private void put(Observation seen, Consumer<Observation> changed) {
    cache.compute(seen.subject(), (_, _) -> seen instanceof Missing ? null : seen);
    changed.accept(seen);
  }

  /** Applies the events of one watch, but none after its end. */
  private final class Events implements Watcher<R> {
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Consumer<Observation> changed;

    Events(Consumer<Observation> changed) {
      this.changed = changed;
    }

    @Override
    public synchronized void eventReceived(Action action, R object) {
      if (ended.getCount() > 0 && action != Action.ERROR && action != Action.BOOKMARK) {
        Observation seen = summary.apply(object);
        put(action == Action.DELETED ? new Missing(seen.subject()) : seen, changed);
        version = object.getMetadata().getResourceVersion();
      }
    }

    @Override
    public synchronized void onClose(WatcherException cause) {
      if (ended.getCount() > 0 && cause.isHttpGone()) {
        version = "";
      }
      onClose();
    }

    @Override
    public synchronized void onClose() {
      ended.countDown();
    }
  }
}
