package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.math.Quantiles;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.PlacementRules;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * A cluster whose instances and tasks exist only as records, as a manager would write them. It
 * needs no agents, and is filled by large transactions.
 */
final class LargeCluster implements AutoCloseable {
  private static final String NAME = "default";
  private static final int SERVICES = 200;
  private static final int TASKS_AN_INSTANCE = 10;
  private static final int IN_TRANSACTION = 250;
  private static final Shelf<String> AGENTS = new Shelf<>("agents", String.class).in(NAME);
  private static final TaskReport RUNS =
      new TaskReport(
          TaskStatus.RUNNING,
          null,
          List.of(new TaskReport.OfContainer("app", TaskStatus.RUNNING, null, null, List.of())));

  private final ClusterStore store;
  private final int instances;
  private final Random chance = new Random();

  LargeCluster(List<String> addresses, int instances) {
    this.store = ClusterStore.connectScheduler(addresses, "large-cluster");
    this.instances = instances;
  }

  /** Creates what the store does not have from an earlier run. */
  void fill() {
    if (!store.latest().hasClusters()) {
      define();
    }
    List<Integer> missing =
        IntStream.range(count(ClusterCounter.INSTANCES), instances).boxed().toList();
    Lists.partition(missing, IN_TRANSACTION)
        .forEach(some -> store.update(draft -> some.forEach(each -> register(draft, each))));
    List<Place> places = places();
    int started = count(ClusterCounter.RUNNING) + count(ClusterCounter.PENDING);
    Lists.partition(places.subList(started, places.size()), IN_TRANSACTION).forEach(this::start);
    countAsRunning();
  }

  /** Replaces tasks on their instances, as deployments do, until this many have stopped. */
  void age(int stopped) {
    assertThat(stopped).as("-Dordinal.stopped").isBetween(0, instances * TASKS_AN_INSTANCE);
    Catalog now = store.latest();
    long missing = stopped - now.tasks(NAME).count() + count(ClusterCounter.RUNNING);
    Stream<Task> running =
        now.tasks(NAME).map(Versioned::value).filter(Task::isRunning).limit(Math.max(0, missing));
    Iterators.partition(running.iterator(), IN_TRANSACTION)
        .forEachRemaining(some -> replace(some, Task::instanceId));
  }

  private int count(ClusterCounter counter) {
    return Math.toIntExact(store.latest().count(NAME, counter));
  }

  /** The order ID by which about this part of the tasks had their last change. */
  long orderAt(int percent) {
    Catalog now = store.latest();
    return (long)
        Quantiles.percentiles()
            .index(percent)
            .compute(now.tasks(NAME).map(Versioned::version).toList());
  }

  private void define() {
    call("CreateCluster", Map.of());
    Map<String, Object> container =
        Map.of("name", "app", "image", "shop/app", "cpu", 192, "memory", 256);
    call(
        "RegisterTaskDefinition",
        Map.of("family", "app", "containerDefinitions", List.of(container)));
    int count = instances * TASKS_AN_INSTANCE / SERVICES;
    for (int i = 0; i < SERVICES; i++) {
      call(
          "CreateService",
          Map.of("serviceName", "app-" + i, "taskDefinition", "app", "desiredCount", count));
    }
  }

  private void call(String operation, Map<String, Object> body) {
    String _ =
        new EcsApi(new ApiContext(store, RunningCloud.REALM, InstantSource.system(), instances))
            .answer(
                operation,
                JsonMapper.shared().writeValueAsString(body),
                new ApiRequest(UUID.randomUUID().toString(), "", 0));
  }

  private void register(Draft draft, int number) {
    String id = instance(number);
    List<Attribute> attributes = new ArrayList<>(Capabilities.ofDocker());
    attributes.add(Attribute.of("ecs.instance-type", "type-" + number % 4));
    attributes.add(Attribute.of("ecs.availability-zone", "zone-" + number % 3));
    ContainerInstance instance =
        new ContainerInstance(
            store.latest().instanceArn(RunningCloud.REALM, NAME, id),
            "i-%017x".formatted(chance.nextLong() >>> 1),
            ContainerInstance.Status.ACTIVE,
            null,
            List.of(Resource.amount(Resource.CPU, 4096), Resource.amount(Resource.MEMORY, 8192)),
            attributes,
            now(),
            null,
            null);
    draft.put(NAME, id, instance);
    draft.createRoom(NAME, id, instance, List.of());
    draft.count(NAME, ClusterCounter.INSTANCES, 1);
    draft.put(AGENTS, id, "simulated");
  }

  /** The instance of each task. Two neighbours share 20 tasks unevenly. */
  private List<Place> places() {
    Random seeded = new Random(1);
    List<Place> places = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < instances; i++) {
      first = i % 2 == 0 ? seeded.nextInt(2 * TASKS_AN_INSTANCE + 1) : first;
      int count = i % 2 == 0 ? first : 2 * TASKS_AN_INSTANCE - first;
      for (int task = 0; task < count; task++) {
        places.add(new Place(instance(i), "app-" + places.size() % SERVICES));
      }
    }
    Collections.shuffle(places, seeded);
    return places;
  }

  private record Place(String instance, String service) {}

  /** The tasks run from their launch on, which saves writing each one twice. */
  private void start(List<Place> places) {
    Catalog seen = store.latest();
    List<Launch> launches = places.stream().map(place -> running(launch(seen, place))).toList();
    assertThat(store.launch(seen, launches, true)).isTrue();
  }

  private static Launch running(Launch launch) {
    Task task = launch.places().getFirst();
    return new Launch(
        List.of(task.with(task.progress().after(RUNS, now()))), launch.need(), false, false);
  }

  /** A launch counts its task as pending. */
  private void countAsRunning() {
    int pending = count(ClusterCounter.PENDING);
    store.update(draft -> {
      draft.count(NAME, ClusterCounter.PENDING, -pending);
      draft.count(NAME, ClusterCounter.RUNNING, pending);
    });
  }

  private Launch launch(Catalog seen, Place place) {
    TaskDefinition definition = seen.usableDefinition("app");
    Service service = seen.service(NAME, place.service()).orElseThrow();
    TaskTemplate tasks =
        TaskTemplate.of(
            NAME,
            definition,
            PlacementRules.of(service.group(), definition),
            service.deployments().getFirst().id());
    return new Engine(store, RunningCloud.REALM)
        .launch(tasks, UUID.randomUUID().toString(), List.of(place.instance()));
  }

  /** Stops a task and starts another for its service, in three transactions. */
  void replaceATask() {
    List<Task> tasks = new ArrayList<>();
    store.latest().tasksOn(NAME, anyInstance()).forEach(task -> tasks.add(task.value()));
    String next = anyInstance();
    if (!tasks.isEmpty() && store.latest().tasksOn(NAME, next).size() < 2 * TASKS_AN_INSTANCE) {
      replace(tasks.subList(0, 1), _ -> next);
    }
  }

  private void replace(List<Task> tasks, Function<Task, String> nextInstance) {
    store.update(
        draft -> tasks.forEach(old -> draft.update(old, old.progress().ended("Replaced", now()))));
    start(tasks.stream().map(old -> new Place(nextInstance.apply(old), service(old))).toList());
    countAsRunning();
  }

  private static String service(Task task) {
    return task.group().substring("service:".length());
  }

  private String anyInstance() {
    return instance(chance.nextInt(instances));
  }

  private static String instance(int number) {
    return TaskTemplate.id("instance", number);
  }

  private static Moment now() {
    return new Moment(System.currentTimeMillis());
  }

  @Override
  public void close() {
    store.close();
  }
}
