package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterSettings;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskProtection;
import dev.ordinal.manager.model.Webhook;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of all clusters at one order ID. */
public class Catalog {
  private static final Pattern DEFINITION = Pattern.compile("([^:/]+)(?::([1-9]\\d{0,8}))?");

  private final ReadView view;
  private final Documents documents;

  Catalog(ReadView view, Documents documents) {
    this.view = view;
    this.documents = documents;
  }

  @Internal
  public ReadView view() {
    return view;
  }

  @Internal
  public Documents documents() {
    return documents;
  }

  /** The order ID. */
  public long order() {
    return view.order().value();
  }

  public Optional<Cluster> cluster(String name) {
    return find(Keys.CLUSTERS.key(name), Cluster.class).map(Versioned::value);
  }

  /**
   * The name of an active cluster.
   *
   * @param text as in {@link Cluster#nameIn}
   * @throws EcsException if there is no such cluster
   */
  public String activeCluster(@Nullable String text) {
    return cluster(Cluster.nameIn(text))
        .filter(Cluster::isActive)
        .orElseThrow(EcsException::clusterNotFound)
        .clusterName();
  }

  /** All clusters by name, including deleted ones. */
  public List<Cluster> clusters() {
    return readable(Keys.CLUSTERS.under(), Cluster.class).toList();
  }

  @Internal
  public ClusterSettings settings(String cluster) {
    return find(Keys.CLUSTER_SETTINGS.key(cluster), ClusterSettings.class)
        .map(Versioned::value)
        .orElseGet(() -> ClusterSettings.initial(AccountSetting.CONTAINER_INSIGHTS.initial()));
  }

  /** A capacity provider that was created; the built-in ones are not stored. */
  @Internal
  public Optional<CapacityProvider> capacityProvider(String name) {
    return find(Keys.CAPACITY_PROVIDERS.key(name), CapacityProvider.class).map(Versioned::value);
  }

  /** All of them, by name. */
  @Internal
  public Stream<CapacityProvider> capacityProviders() {
    return readable(Keys.CAPACITY_PROVIDERS.under(), CapacityProvider.class);
  }

  public long count(String cluster, ClusterCounter tally) {
    return view.get(Keys.count(cluster, tally)).map(row -> row.counter().value()).orElse(0L);
  }

  public Optional<ContainerInstance> instance(String cluster, String instance) {
    return find(Keys.INSTANCES.key(cluster, instance), ContainerInstance.class)
        .map(Versioned::value);
  }

  /** The same, unless it was deregistered. */
  public Optional<ContainerInstance> registered(String cluster, String instance) {
    return instance(cluster, instance).filter(ContainerInstance::isRegistered);
  }

  /** Whether the instance's agent is connected to a manager. */
  public boolean isConnected(String cluster, String instance) {
    return view.get(Keys.AGENTS.key(cluster, instance)).isPresent();
  }

  /** The name of the connection of an instance's agent; empty: it is not connected. */
  @Internal
  public Optional<String> connection(String cluster, String instance) {
    return view.get(Keys.AGENTS.key(cluster, instance)).map(row -> row.value().text());
  }

  @Internal
  public Optional<ManagerRow> manager(String id) {
    return find(Keys.MANAGERS.key(id), ManagerRow.class).map(Versioned::value);
  }

  /** The instance with its free resources, tasks and connection. */
  @Internal
  public Optional<InstanceState> instanceState(String cluster, String instance) {
    return view.get(Keys.INSTANCES.key(cluster, instance))
        .map(row -> InstanceRows.read(view, documents, cluster, row).state());
  }

  /** All instances of a cluster by ID, including deregistered ones. */
  @Internal
  public List<InstanceState> instanceStates(String cluster) {
    return instanceStatesFrom(cluster, "").toList();
  }

  /** The same from the ID {@code first} on. */
  @Internal
  public Stream<InstanceState> instanceStatesFrom(String cluster, String first) {
    return view.scan(Keys.INSTANCES.from(first, cluster))
        .map(row -> InstanceRows.read(view, documents, cluster, row).state());
  }

  /** The instances of a cluster, without deregistered ones, in the form that placement uses. */
  public List<Instance> forPlacement(String cluster) {
    return List.copyOf(fleet(cluster).instances());
  }

  /** The same, indexed. In both, reserved capacity counts as taken, except a policy's own. */
  @Internal
  public Fleet fleet(String cluster) {
    return Fleet.of(
        instanceStatesFrom(cluster, "")
            .filter(state -> state.instance().isRegistered())
            .map(InstanceState::forPlacement)
            .map(ReservationRows.in(this, cluster)::masked)
            .toList());
  }

  @Internal
  public InstanceRoster roster(String cluster) {
    return InstanceRoster.of(instanceStates(cluster));
  }

  public Optional<Versioned<Task>> task(String cluster, String task) {
    return find(Keys.TASKS.key(cluster, task), Task.class);
  }

  /** Whether the task is stored. Does not parse it. */
  public boolean hasTask(String cluster, String task) {
    return view.get(Keys.TASKS.key(cluster, task)).isPresent();
  }

  /** All tasks of a cluster, by ID. */
  public Stream<Versioned<Task>> tasks(String cluster) {
    return tasksFrom(cluster, "");
  }

  /** The same from the ID {@code first} on. */
  public Stream<Versioned<Task>> tasksFrom(String cluster, String first) {
    return documents.readable(view.scan(Keys.TASKS.from(first, cluster)), Task.class);
  }

  /** The groups that have a stored task. */
  public SortedSet<String> groups(String cluster) {
    return taskGroups(cluster).navigableKeySet();
  }

  /** All tasks of a group, by ID. */
  public List<Task> tasks(String cluster, String group) {
    return groupFrom(cluster, group, "").toList();
  }

  /** The same from the ID {@code first} on. */
  public Stream<Task> groupFrom(String cluster, String group, String first) {
    return tasks(cluster, group(cluster, group).from(first));
  }

  /** The tasks of a group that have not stopped, by ID. */
  public List<Task> liveTasks(String cluster, String group) {
    return liveTasksFrom(cluster, group, "").toList();
  }

  /** The same from the ID {@code first} on. */
  public Stream<Task> liveTasksFrom(String cluster, String group, String first) {
    return tasks(cluster, group(cluster, group).live().tailSet(first, true).stream());
  }

  /** Their number. */
  public int liveTaskCount(String cluster, String group) {
    return group(cluster, group).live().size();
  }

  /** The tasks with these IDs, except those that are missing or unreadable. */
  public Stream<Task> tasks(String cluster, Stream<String> ids) {
    return documents.readable(taskRows(cluster, ids), Task.class).map(Versioned::value);
  }

  Stream<Row> taskRows(String cluster, Stream<String> ids) {
    return ids.map(id -> view.get(Keys.TASKS.key(cluster, id))).mapMulti(Optional::ifPresent);
  }

  private TaskGroup group(String cluster, String group) {
    return taskGroups(cluster).getOrDefault(group, TaskGroup.EMPTY);
  }

  NavigableMap<String, TaskGroup> taskGroups(String cluster) {
    return TaskGroup.of(view.scan(Keys.TASKS.under(cluster)), documents);
  }

  /** The tasks that are on an instance and have not stopped, by ID. */
  public List<Versioned<Task>> tasksOn(String cluster, String instance) {
    var ids = view.scan(Keys.PLACED.under(cluster, instance)).map(row -> Keys.last(row.key()));
    return documents.readable(taskRows(cluster, ids), Task.class).toList();
  }

  public Optional<Service> service(String cluster, String name) {
    return view.get(Keys.SERVICES.key(cluster, name))
        .flatMap(row -> documents.tryRead(row, Service.class));
  }

  /** All services of a cluster by name, including deleted ones. */
  public Stream<Service> services(String cluster) {
    return servicesFrom(cluster, "");
  }

  /** The same from the name {@code first} on. */
  public Stream<Service> servicesFrom(String cluster, String first) {
    return readable(Keys.SERVICES.from(first, cluster), Service.class);
  }

  /** The active services with this name in this cluster, ignoring case as DNS does. */
  @Internal
  public Stream<Service> servicesNamed(String cluster, String name) {
    return clusters().stream()
        .map(Cluster::clusterName)
        .filter(cluster::equalsIgnoreCase)
        .flatMap(this::services)
        .filter(each -> each.isActive() && name.equalsIgnoreCase(each.serviceName()));
  }

  /** The targets of a service, by task ID. */
  @Internal
  public List<Target> targets(Service service) {
    String cluster = service.clusterName();
    return readable(Keys.TARGETS.under(cluster, service.serviceName()), Target.class).toList();
  }

  /**
   * Finds a definition by family (its newest active revision), by family and revision, or by ARN.
   */
  public Optional<TaskDefinition> definition(String text) {
    Matcher name = DEFINITION.matcher(Realm.name(Realm.Kind.TASK_DEFINITION, text));
    if (!name.matches()) {
      return Optional.empty();
    }
    String family = name.group(1);
    String revision = name.group(2);
    return revision == null
        ? definitions(family).stream().filter(TaskDefinition::isActive).reduce((_, later) -> later)
        : find(Keys.definition(family, Integer.parseInt(revision)), TaskDefinition.class)
            .map(Versioned::value);
  }

  /** The same, if new tasks may use it; otherwise throws {@link EcsException}. */
  public TaskDefinition usableDefinition(String text) {
    TaskDefinition definition =
        definition(text).orElseThrow(() -> EcsException.client("TaskDefinition not found."));
    if (!definition.isActive()) {
      throw EcsException.client("TaskDefinition is inactive");
    }
    return definition;
  }

  /** All revisions of a family, in order. */
  public List<TaskDefinition> definitions(String family) {
    return view.scan(Keys.DEFINITIONS.under(family))
        .map(row -> documents.require(row, TaskDefinition.class).value())
        .toList();
  }

  /** All revisions of all families, in order. */
  public Stream<TaskDefinition> definitions() {
    return readable(Keys.DEFINITIONS.under(), TaskDefinition.class);
  }

  /** The number of the last revision, 0 if there was none. */
  @Internal
  public int lastRevision(String family) {
    return view.get(Keys.FAMILIES.key(family))
        .map(row -> Integer.parseInt(row.value().text()))
        .orElse(0);
  }

  /** The names of all families, in order. */
  public Stream<String> families() {
    return familiesFrom("");
  }

  /** The same from the name {@code first} on. */
  public Stream<String> familiesFrom(String first) {
    return view.scan(Keys.FAMILIES.from(first)).map(row -> Keys.last(row.key()));
  }

  /** The ARN of a resource that is stored, even if it has ended. */
  public Optional<String> arn(ResourceName resource) {
    String cluster = resource.cluster();
    String name = resource.name();
    return switch (resource.kind()) {
      case CLUSTER -> cluster(name).map(Cluster::clusterArn);
      case CAPACITY_PROVIDER -> capacityProvider(name).map(CapacityProvider::capacityProviderArn);
      case TASK_DEFINITION -> definition(name).map(TaskDefinition::taskDefinitionArn);
      case SERVICE -> service(cluster, name).map(Service::serviceArn);
      case TASK -> task(cluster, name).map(task -> task.value().taskArn());
      case CONTAINER_INSTANCE ->
          instance(cluster, name).map(ContainerInstance::containerInstanceArn);
      case CONTAINER -> Optional.empty();
    };
  }

  /** The tags of a resource, by key. */
  public List<Tag> tags(ResourceName resource) {
    return find(Keys.tags(resource), StoredTags.class)
        .map(found -> found.value().tags())
        .orElse(List.of());
  }

  /**
   * The tags that a new task inherits.
   *
   * @param service null: the task belongs to none
   * @param managed whether it gets the tags that name its cluster and service
   */
  @Internal
  public List<Tag> inheritedTags(
      String cluster,
      @Nullable String service,
      TaskDefinition definition,
      Tags.Propagation from,
      boolean managed) {
    List<Tag> propagated =
        switch (from) {
          case NONE -> List.of();
          case TASK_DEFINITION -> tags(ResourceName.of(definition));
          case SERVICE ->
              service == null ? List.of() : tags(ResourceName.ofService(cluster, service));
        };
    return Tags.merged(propagated, managed ? Tags.managed(cluster, service) : List.of());
  }

  /** The scale-in protection of a task, unless it has expired at {@code now}. */
  public Optional<TaskProtection> protection(String cluster, String task, Moment now) {
    return find(Keys.PROTECTED.key(cluster, task), TaskProtection.class)
        .map(Versioned::value)
        .filter(protection -> protection.holdsAt(now));
  }

  /** What is stored for an account setting. */
  @Internal
  public AccountSetting.Values stored(AccountSetting setting) {
    return find(Keys.SETTINGS.key(setting.wireName()), AccountSetting.Values.class)
        .map(Versioned::value)
        .orElse(AccountSetting.Values.NONE);
  }

  /**
   * The value of an account setting. A store without clusters has long ARNs, and its first cluster
   * records that. So a store with clusters and no such record comes from a release with short ARNs.
   */
  @Internal
  public String setting(AccountSetting setting) {
    return stored(setting)
        .effective()
        .orElseGet(() ->
            AccountSetting.ARN_FORMATS.contains(setting) && !hasClusters()
                ? AccountSetting.ENABLED
                : setting.initial());
  }

  /** Whether a cluster was ever created. */
  @Internal
  public boolean hasClusters() {
    return view.scan(Keys.CLUSTERS.under()).findAny().isPresent();
  }

  /** The form of the ARNs of new resources. */
  @Internal
  public ArnFormat arnFormat(Realm realm) {
    return new ArnFormat(
        realm,
        AccountSetting.ARN_FORMATS.stream()
            .filter(form -> setting(form).equals(AccountSetting.ENABLED))
            .collect(Collectors.toSet()));
  }

  /** The ARN of an instance; for an unknown one, the ARN that it would get. */
  @Internal
  public String instanceArn(Realm realm, String cluster, String id) {
    return instance(cluster, id)
        .map(ContainerInstance::containerInstanceArn)
        .orElseGet(() -> arnFormat(realm).instance(cluster, id));
  }

  @Internal
  public Optional<Versioned<Webhook>> webhook(String name) {
    return documents.readable(view.get(Keys.WEBHOOKS.key(name)).stream(), Webhook.class).findAny();
  }

  /** All of them, by name. */
  @Internal
  public List<Versioned<Webhook>> webhooks() {
    return documents.readable(view.scan(Keys.WEBHOOKS.under()), Webhook.class).toList();
  }

  /** The position of a webhook; for one that does not exist, the present. */
  @Internal
  public Webhook.Progress progress(String webhook) {
    return find(Keys.POSTED.key(webhook), Webhook.Progress.class)
        .map(Versioned::value)
        .orElseGet(() -> Webhook.Progress.from(order()));
  }

  /** The figures of all running schedulers, by name. */
  public List<SchedulerFigures> schedulers() {
    return readable(Keys.SCHEDULERS.under(), SchedulerFigures.class).toList();
  }

  /** The names of the records of all running copies of {@code one} that use the kit. */
  @Internal
  public SortedSet<String> copies(SchedulerFigures one) {
    return view.scan(Keys.SCHEDULERS.under())
        .filter(
            row -> documents.tryRead(row, SchedulerFigures.class).filter(one::isCopyOf).isPresent())
        .map(row -> Keys.last(row.key()))
        .filter(name -> !name.endsWith(Announcement.OF_PLANS))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A record that another client of the store keeps; empty also if it is unreadable. */
  public <T> Optional<T> on(Shelf<T> shelf, String name) {
    return view.get(shelf.key(name)).flatMap(row -> documents.tryRead(row, shelf.type()));
  }

  /** The records on the shelf and in its folders, by key. An unreadable row is logged once. */
  public <T> List<T> all(Shelf<T> shelf) {
    return readable(shelf.range(), shelf.type()).toList();
  }

  private <T> Stream<T> readable(KeyRange range, Class<T> type) {
    return documents.readable(view.scan(range), type).map(Versioned::value);
  }

  private <T> Optional<Versioned<T>> find(Key key, Class<T> type) {
    return view.get(key).map(row -> documents.require(row, type));
  }
}
