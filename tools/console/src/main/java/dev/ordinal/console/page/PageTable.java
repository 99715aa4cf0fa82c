package dev.ordinal.console.page;

import com.google.common.collect.Sets;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.LivePools;
import dev.ordinal.console.source.Sources;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * All requests of the pages, by the last part of their path: views, feeds and actions. It is filled
 * before the console listens.
 */
public final class PageTable {
  private static final Duration BEAT = Duration.ofSeconds(1);

  private final Map<String, Function<PageRequest, Object>> views = new HashMap<>();
  private final Map<String, Function<Supplier<PageRequest>, Feed>> feeds = new HashMap<>();
  private final Map<String, Consumer<PageRequest>> actions = new HashMap<>();
  private final Sources sources;

  /** Has the requests of the store's pages. */
  public PageTable(Sources sources) {
    this.sources = sources;
    StorePages store = new StorePages(sources);
    views.put("pulse", request -> store.pulse(request.viewer(), sources.contents().history()));
    views.put("overview", _ -> store.overview(List.of()));
    views.put("moment", store::moment);
    DataPages data = new DataPages(sources);
    views.put("data", request -> data.listing(request, Optional.empty()));
    views.put("data-difference", data::difference);
    views.put("key", data::key);
    views.put("lifetime", data::lifetime);
    Holders holders = new Holders(sources);
    PoolPages pools = new PoolPages(sources, new LivePools(sources), holders);
    views.put("pools", pools::pools);
    views.put("pool-map", pools::map);
    views.put("holders", holders::page);
    views.put("waiting", new WaitingPage(sources)::calls);
    views.put("leases", new LeasePage(sources.client())::leases);
    JournalPages journal = new JournalPages(sources);
    views.put("journal", journal::search);
    views.put("transaction", journal::transaction);
    feeds.put("live", this::pulses);
  }

  /** The pulse, once a second. A stranger is refused before the stream begins. */
  private Feed pulses(Supplier<PageRequest> request) {
    PageRequest _ = request.get();
    return events -> {
      while (true) {
        events.accept(answer("pulse", request.get()));
        Thread.sleep(BEAT);
      }
    };
  }

  /** Adds a view, or replaces the one of this name. */
  public void putView(String name, Function<PageRequest, Object> view) {
    views.put(name, view);
  }

  /**
   * Adds a feed. It must get the request again for each event, so that nothing is sent after a
   * session or a right has ended.
   */
  public void putFeed(String name, Function<Supplier<PageRequest>, Feed> feed) {
    feeds.put(name, feed);
  }

  public void putAction(String name, Consumer<PageRequest> action) {
    actions.put(name, action);
  }

  /** The names of the views and feeds. */
  public Set<String> names() {
    return Sets.union(views.keySet(), feeds.keySet()).immutableCopy();
  }

  /** The view that a page asks for, or {@link Denied}. */
  public Object answer(String name, PageRequest request) {
    try {
      return find(views, "request", name).apply(request);
    } catch (OrdinalException e) {
      if (e.kind() == OrdinalException.Kind.OUT_OF_RANGE) {
        requireReached(request);
      }
      throw e;
    }
  }

  /** The store has one error for a moment that is gone, and for one that is still to come. */
  private void requireReached(PageRequest request) {
    long asked = Math.max(request.at().orElse(0), request.number("since").orElse(0));
    long latest = sources.snapshot(OptionalLong.empty()).order().value();
    if (asked > latest) {
      throw new Denied(
          Denied.Reason.NOT_REACHED,
          "The store has reached order ID %d, but not %d.".formatted(latest, asked));
    }
  }

  /** Empty if no feed has this name. */
  public Optional<Feed> feed(String name, Supplier<PageRequest> request) {
    return Optional.ofNullable(feeds.get(name)).map(feed -> feed.apply(request));
  }

  /** The action of this name, or {@link Denied}. */
  public Consumer<PageRequest> action(String name) {
    return find(actions, "action", name);
  }

  private static <T> T find(Map<String, T> all, String kind, String name) {
    T found = all.get(name);
    if (found == null) {
      throw new Denied(
          Denied.Reason.NOT_FOUND, "The console has no %s '%s'.".formatted(kind, name));
    }
    return found;
  }
}
