package dev.ordinal.console.cluster.page;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.console.page.DataPages;
import dev.ordinal.console.page.ExtraPages;
import dev.ordinal.console.page.PageTable;
import dev.ordinal.console.page.StorePages;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.KeyListing;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.channel.ManagerChannels;
import java.util.Optional;

/**
 * The pages of clusters.
 *
 * @param managers empty if the console knows no cluster manager
 * @param hasCredentials whether it signs its requests to them
 * @param keepsMirror whether it mirrors the clusters also while nobody looks
 * @param shared the client and mirror of other programs in this process; empty: it has its own
 */
public record ClusterPages(
    Optional<ManagerChannels> managers,
    boolean hasCredentials,
    boolean keepsMirror,
    Optional<ClusterStore> shared)
    implements ExtraPages {
  @Override
  public String head() {
    return """
    <link rel="stylesheet" href="/style/cluster.css">
    <script type="module" src="/cluster-main.js"></script>
    """;
  }

  @Override
  public Optional<OrdinalClient> client() {
    return shared.map(ClusterStore::client);
  }

  @Override
  public void addTo(PageTable pages, Sources store) {
    ClusterSources sources = new ClusterSources(store, keepsMirror, shared);
    ClusterTable table = new ClusterTable(pages);
    SummaryPages summary = new SummaryPages(new StorePages(store), sources);
    table.view("pulse", summary::pulse);
    table.view("overview", summary::overview);
    table.view("schedulers", summary::schedulers);
    DataPages data = new DataPages(store);
    table.view("data", request -> data.listing(request, index(sources)));
    FleetPages fleet = new FleetPages(sources);
    table.view("fleet", fleet::fleet);
    table.view("fleet-difference", fleet::difference);
    table.view("instance", fleet::instance);
    table.view("machine-pools", fleet::pools);
    WorkPages work = new WorkPages(sources);
    table.view("services", work::services);
    table.view("services-difference", work::difference);
    table.view("service", work::service);
    table.view("tasks", work::tasks);
    table.view("task", work::task);
    table.view("jobs", work::jobs);
    table.view("job", work::job);
    table.view("shares", work::shares);
    table.view("past-use", work::usage);
    table.view("archived-tasks", work::archivedTasks);
    table.view("archived-jobs", work::archivedJobs);
    table.view("diagnosis", work::diagnosis);
    table.view("changes", new ChangePage(sources)::changes);
    ClusterActions actions = new ClusterActions(sources);
    table.view("consequences", actions::consequences);
    table.action("act", actions::act);
    LiveFeeds feeds = new LiveFeeds(new LiveLogs(sources, managers), new LiveUsage(managers));
    table.feed("usage", request -> feeds.usage(request.get()));
    table.feed("logs", feeds::logs);
  }

  private static Optional<KeyListing.Index> index(ClusterSources sources) {
    return sources.clustersIfLoaded().map(mirror -> mirror.history()::firstKey);
  }
}
