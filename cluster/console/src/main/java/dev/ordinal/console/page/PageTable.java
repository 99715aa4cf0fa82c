package dev.ordinal.console.page;

import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.Sources;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** All requests that read, by the last part of their path. */
public final class PageTable {
  private final Map<String, Function<PageRequest, Object>> pages = new HashMap<>();

  public PageTable(Sources sources, ClusterActions actions) {
    StorePages store = new StorePages(sources);
    pages.put("pulse", store::pulse);
    pages.put("overview", store::overview);
    pages.put("moment", store::moment);
    pages.put("schedulers", store::schedulers);
    FleetPages fleet = new FleetPages(sources);
    pages.put("fleet", fleet::fleet);
    pages.put("fleet-difference", fleet::difference);
    pages.put("instance", fleet::instance);
    WorkPages work = new WorkPages(sources);
    pages.put("services", work::services);
    pages.put("services-difference", work::difference);
    pages.put("service", work::service);
    pages.put("tasks", work::tasks);
    pages.put("task", work::task);
    pages.put("jobs", work::jobs);
    pages.put("job", work::job);
    pages.put("shares", work::shares);
    pages.put("past-use", work::usage);
    pages.put("archived-tasks", work::archivedTasks);
    pages.put("archived-jobs", work::archivedJobs);
    pages.put("diagnosis", work::diagnosis);
    pages.put("changes", new ChangePage(sources)::changes);
    pages.put("consequences", actions::consequences);
    DataPages data = new DataPages(sources);
    pages.put("data", data::listing);
    pages.put("data-difference", data::difference);
    pages.put("key", data::key);
    PoolPages pools = new PoolPages(sources);
    pages.put("pools", pools::pools);
    pages.put("holders", pools::holders);
    pages.put("leases", new LeasePage(sources.client())::leases);
    JournalPages journal = new JournalPages(sources);
    pages.put("journal", journal::search);
    pages.put("transaction", journal::transaction);
  }

  public Set<String> names() {
    return Set.copyOf(pages.keySet());
  }

  /** The view that a page asks for, or {@link Denied}. */
  public Object answer(String name, PageRequest request) {
    Function<PageRequest, Object> page = pages.get(name);
    if (page == null) {
      throw new Denied(Denied.Reason.NOT_FOUND, "The console has no request '%s'.".formatted(name));
    }
    return page.apply(request);
  }
}
