package dev.ordinal.manager.metrics;

import dev.ordinal.batch.protocol.SessionTable;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Submissions;
import dev.ordinal.manager.catalog.TaskUpdates;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.history.ArchiveLimit;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.JobWaits;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.usage.TaskTotals;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers {@code GET /metrics}. Thread-safe. */
public final class ManagerMetrics {
  private static final String SERVICE_GROUP = "service:";
  private static final double UNITS_A_CORE = TaskTotals.UNITS_A_CORE;

  private static final List<Breakdown> BREAKDOWNS =
      List.of(
          new Breakdown("share_", "share", task -> task.entitlement().share()),
          new Breakdown("instance_", "container_instance", Task::instanceId));

  /** A costly part is reused for this many times the time that it took. */
  private static final int REST_FACTOR = 10;

  private final ClusterStore store;
  private final AgentChannels agents;
  private final SessionTable schedulers;
  private final Consumer<MetricPage> more;
  private final Reused clusters;

  /** Guarded by {@link #usage}. */
  private final Map<Owner, RestartCounter> restarts = new HashMap<>();

  private final Reused usage = new Reused(this::writeUsage);

  /** {@code more} adds the values of the caller. */
  public ManagerMetrics(
      ClusterStore store,
      AgentChannels agents,
      SessionTable schedulers,
      Consumer<MetricPage> more) {
    this.store = store;
    this.agents = agents;
    this.schedulers = schedulers;
    this.more = more;
    ClusterMetrics stored = new ClusterMetrics();
    this.clusters =
        new Reused(page ->
            stored.write(
                new Inspector(store.latest(), new Moment(store.host().clock().millis())), page));
  }

  private static final class Reused {
    private final Consumer<MetricPage> writer;
    private String text = "";
    private long dueNanos = System.nanoTime();

    Reused(Consumer<MetricPage> writer) {
      this.writer = writer;
    }

    synchronized String text() {
      long start = System.nanoTime();
      if (start - dueNanos >= 0) {
        text = MetricPage.text(writer);
        dueNanos = start + REST_FACTOR * (System.nanoTime() - start);
      }
      return text;
    }
  }

  /** In the text format of Prometheus. It waits for agents. */
  public String scrape() {
    return own(false) + clusters.text() + usage.text();
  }

  /** Only the metrics that name no cluster, service or instance. */
  public String scrapeWithoutNames() {
    return own(true);
  }

  private String own(boolean withholds) {
    return MetricPage.text(page -> {
      more.accept(page);
      writeOwn(page);
      writeSchedulers(page);
      page.gauge(
          "manager_metrics_withheld",
          withholds ? 1 : 0,
          "1 if this scrape lacks the metrics of clusters, because it has no access key.");
    });
  }

  private void writeSchedulers(MetricPage page) {
    page.gauge(
        "manager_custom_schedulers",
        schedulers.size(),
        "Custom schedulers that call this manager.");
    page.gauge(
        "manager_hidden_jobs",
        schedulers.hiddenJobs(),
        "Jobs that these schedulers do not see yet, because their states are full.");
  }

  private void writeOwn(MetricPage page) {
    TaskUpdates reports = store.taskUpdates();
    page.gauge(
        "manager_agents", agents.sessions().size(), "Agents that are connected to this manager.");
    page.gauge(
        "manager_agent_channels", agents.sessions().channels(), "Open channels to these agents.");
    page.gauge(
        "manager_outgoing_channels",
        agents.size(),
        "Open channels to any agent for the callers here.");
    page.counter("manager_reports", reports.stored(), "Reports of agents that changed a task.");
    page.counter(
        "manager_report_commits", reports.commits(), "Transactions that stored these reports.");
    page.gauge("manager_reports_waiting", reports.waiting(), "Reports that are not stored yet.");
    page.gauge(
        "manager_jobs",
        JobWaits.PROVIDER.map(each -> each.count(store.latest())).orElse(0L),
        "Jobs in memory, including those that have ended and are not archived.");
    page.gauge(
        "manager_archive_bytes",
        Archive.size(store.latest(), ArchiveKeys.BYTES),
        "The size of the archive of ended tasks and jobs.");
    page.gauge(
        "manager_archive_limit_bytes",
        ArchiveLimit.of(store.latest()).bytes(),
        "The operator's bound on that size. The store's quota can lower it.");
    page.gauge(
        "manager_submissions",
        Submissions.count(store.latest()),
        "Rows in the queues of your own schedulers.");
    page.gauge(
        "manager_older_managers",
        Versions.all(store.latest()).stream()
            .filter(each -> each.level() != ClusterLevel.OWN)
            .count(),
        "Servers and managers that hold the feature level back.");
    page.gauge(
        "manager_volume_records",
        VolumeRows.count(store.latest()),
        "Shared Docker volumes whose users are recorded.");
  }

  /** The sums of use by a further label. */
  private record Breakdown(String prefix, String label, Function<Task, String> value) {}

  private record Owner(String cluster, String service) {
    static Owner of(Task task) {
      String group = task.group();
      return new Owner(
          task.clusterName(),
          group.startsWith(SERVICE_GROUP) ? group.substring(SERVICE_GROUP.length()) : "");
    }
  }

  private void writeUsage(MetricPage page) {
    List<Task> tasks = agents.sessions().tasks();
    try {
      Map<String, TaskUsage> used = new UsageService(store, agents).measure(tasks);
      Map<Owner, List<Task>> byOwner = tasks.stream().collect(Collectors.groupingBy(Owner::of));
      restarts.keySet().retainAll(byOwner.keySet());
      byOwner.forEach((owner, own) -> writeUsage(owner, own, used, page));
      List<Task> measured =
          tasks.stream().filter(task -> used.containsKey(task.taskArn())).toList();
      for (Breakdown by : BREAKDOWNS) {
        measured.stream()
            .collect(
                Collectors.groupingBy(
                    task -> new Touched.Name(task.clusterName(), by.value.apply(task))))
            .forEach((name, some) ->
                writeSums(
                    by.prefix,
                    some,
                    some.stream().map(Task::taskArn).map(used::get).toList(),
                    page.with("cluster", name.cluster()).with(by.label, name.name())));
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeUsage(
      Owner owner, List<Task> tasks, Map<String, TaskUsage> used, MetricPage page) {
    List<Task> measured = tasks.stream().filter(task -> used.containsKey(task.taskArn())).toList();
    if (measured.isEmpty()) {
      return;
    }
    List<TaskUsage> values = measured.stream().map(Task::taskArn).map(used::get).toList();
    MetricPage own = page.with("cluster", owner.cluster()).with("service", owner.service());
    writeSums("", measured, values, own);
    own.counter(
        "tasks_container_restarts",
        restarts
            .computeIfAbsent(owner, _ -> new RestartCounter())
            .count(tasks.stream().map(Task::id).collect(Collectors.toSet()), values),
        "Restarts of containers by their restartPolicy.");
  }

  private static void writeSums(
      String prefix, List<Task> tasks, List<TaskUsage> used, MetricPage page) {
    page.gauge(
        prefix + "tasks_measured",
        tasks.size(),
        "Tasks that the agents of this manager have measured.");
    page.gauge(
        prefix + "tasks_cpu_used_cores",
        used.stream().mapToLong(TaskUsage::cpu).sum() / UNITS_A_CORE,
        "The CPU that the measured tasks use.");
    page.gauge(
        prefix + "tasks_cpu_reserved_cores",
        tasks.stream().mapToLong(task -> amount(task.cpu())).sum() / UNITS_A_CORE,
        "The CPU that they reserve.");
    page.gauge(
        prefix + "tasks_memory_used_bytes",
        used.stream().mapToLong(TaskUsage::memoryBytes).sum(),
        "The memory that the measured tasks use.");
    page.gauge(
        prefix + "tasks_memory_reserved_bytes",
        tasks.stream().mapToLong(task -> amount(task.memory())).sum() << 20,
        "The memory that they reserve.");
    used.stream()
        .flatMap(each -> Stream.ofNullable(each.gpu()))
        .reduce(TaskUsage.OfGpus::plus)
        .ifPresent(gpus -> {
          page.gauge(
              prefix + "tasks_gpus_used",
              (double) gpus.milli() / Gpu.WHOLE,
              "How many of their GPUs are busy.");
          page.gauge(
              prefix + "tasks_gpu_memory_used_bytes",
              gpus.memory() << 20,
              "The memory that they use on GPUs.");
        });
  }

  private static long amount(@Nullable String text) {
    return text == null ? 0 : Long.parseLong(text);
  }
}
