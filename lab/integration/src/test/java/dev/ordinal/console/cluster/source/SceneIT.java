package dev.ordinal.console.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.console.cluster.view.ServiceViews;
import dev.ordinal.console.cluster.view.TaskIndex;
import dev.ordinal.console.cluster.view.TaskLine;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceReconciler;
import dev.ordinal.services.ServiceScheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scene that is derived from others shows the same as one that reads everything. */
class SceneIT {
  private static final String CLUSTER = "default";

  private final Random chance = new Random(Long.getLong("ordinal.seed", 1));
  private final List<FakeInstance> instances = new ArrayList<>();
  private final List<String> live = new ArrayList<>();
  private TestManager manager;
  private EcsClient ecs;
  private OrdinalClient client;
  private ClusterMirror mirror;

  @BeforeEach
  void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'web', 'containerDefinitions': [{'name': 'a', 'image': 'i', 'memory': 8}]}");
    for (String name : List.of("shop", "blog")) {
      ecs.call(
          "CreateService",
          "{'serviceName': '%s', 'taskDefinition': 'web', 'desiredCount': 9}".formatted(name));
      addInstance();
    }
    client = OrdinalClient.connect(manager.storeAddresses());
    mirror = new ClusterMirror(new ClusterStore(client), Long.MAX_VALUE);
  }

  @AfterEach
  void stop() {
    mirror.close();
    client.close();
    instances.forEach(FakeInstance::close);
    manager.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {20_000, Long.MAX_VALUE})
  void derivedScenesAreExactWithinAndBeyondTheHistoryIndex(long historyBytes) {
    mirror.close();
    mirror = new ClusterMirror(new ClusterStore(client), historyBytes);
    List<Catalog> history = new ArrayList<>();
    for (int step = 0; step < 60; step++) {
      change(live.isEmpty() ? 0 : chance.nextInt(10));
      history.add(present().catalog());
      checkSometimes(mirror.latest(), history.getLast());
    }
    assertThat(mirror.history().coverage().oldest() <= history.getFirst().order())
        .isEqualTo(historyBytes == Long.MAX_VALUE);
    Collections.shuffle(history, chance);
    history.forEach(then -> checkSometimes(mirror.at(OptionalLong.of(then.order())), then));
  }

  private void change(int kind) {
    switch (kind) {
      case 0, 1, 2 -> launch(kind == 0 ? "blog" : "shop", 3);
      case 3, 4 -> report(live.get(chance.nextInt(live.size())), "RUNNING");
      case 5, 6 -> report(live.remove(chance.nextInt(live.size())), "STOPPED");
      case 7 -> ecs.call("StopTask", "{'task': '%s'}".formatted(live.removeLast()));
      case 8 -> mirror.store().forget(new Moment(Long.MAX_VALUE));
      default -> replaceInstance();
    }
  }

  private void checkSometimes(Scene derived, Catalog state) {
    if (chance.nextBoolean()) {
      Scene fresh = new Scene(state);
      assertThat(derived.tiles(CLUSTER)).isEqualTo(fresh.tiles(CLUSTER));
      assertThat(derived.services(CLUSTER)).isEqualTo(fresh.services(CLUSTER));
      for (String group : List.of("", "service:blog")) {
        TaskIndex.Search search = new TaskIndex.Search(group, "", "", 0);
        assertThat(derived.tasks(CLUSTER).find(search))
            .isEqualTo(fresh.tasks(CLUSTER).find(search));
      }
    }
  }

  @Test
  void searchesCountAllMatchesAndListOnePage() {
    launch("shop", 60);
    launch("blog", 5);
    String running = live.getFirst();
    report(running, "RUNNING");
    TaskIndex index = present().tasks(CLUSTER);

    for (TaskIndex.Search search :
        List.of(
            new TaskIndex.Search("service:shop", "PENDING", "", 50),
            new TaskIndex.Search("", "PENDING", " SHO", 999))) {
      TaskIndex.Found found = index.find(search);
      assertThat(found.counts())
          .isEqualTo(Map.of(TaskLine.State.RUNNING, 1, TaskLine.State.PENDING, 59));
      assertThat(found.tasks().total()).isEqualTo(59);
      assertThat(found.tasks().items())
          .hasSize(9)
          .allMatch(task -> task.group().equals("service:shop") && !task.id().equals(running));
    }
    String part = running.substring(4, 16).toUpperCase(Locale.ROOT);
    assertThat(index.find(new TaskIndex.Search("", "", part, 0)).tasks().items())
        .extracting(TaskLine::id)
        .containsExactly(running);
    assertThat(index.find(new TaskIndex.Search("service:blog", "", part, 0)).counts()).isEmpty();
  }

  @Test
  void thePagesOfAPastListInterleaveReplacedAndUnchangedTasks() {
    launch("shop", 60);
    Scene then = present();
    Collections.shuffle(live, chance);
    live.subList(0, 30).forEach(task -> report(task, "STOPPED"));
    launch("shop", 3);
    Scene _ = present();

    Scene past = mirror.at(OptionalLong.of(then.catalog().order()));

    for (int offset : List.of(0, 25, 50)) {
      TaskIndex.Search search = new TaskIndex.Search("", "", "shop", offset);
      assertThat(past.tasks(CLUSTER).find(search)).isEqualTo(then.tasks(CLUSTER).find(search));
    }
  }

  @Test
  void aServiceIsNotSteadyWhileItsDeploymentIsInProgress() {
    launch("blog", 9);
    live.forEach(task -> report(task, "RUNNING"));
    launch("blog", 1);
    Scene scene = present();

    ServiceViews.Line blog = scene.services(CLUSTER).getFirst();

    assertThat(blog.running()).isEqualTo(blog.desired());
    assertThat(blog.state()).isEqualTo(ServiceStanding.State.DEPLOYING);
    assertThat(
            ServiceViews.detail(scene.catalog(), CLUSTER, blog, scene.tasks(CLUSTER)).deployments())
        .extracting(ServiceViews.Rollout::tasks)
        .containsExactly(Map.of(TaskLine.State.RUNNING, 9, TaskLine.State.PENDING, 1));
  }

  @Test
  void aBlockedUpdateHasTheSameWordsInItsPageItsEventAndItsDiagnosis() {
    launch("blog", 9);
    live.forEach(task -> report(task, "RUNNING"));
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'big', 'containerDefinitions': [{'name': 'a', 'image': 'i', 'memory': 9999}]}");
    ecs.call("UpdateService", "{'service': 'blog', 'taskDefinition': 'big'}");

    ServiceViews.Detail blocked = blog(reconcileBlog());
    long then = present().catalog().order();

    assertThat(blocked.service().state()).isEqualTo(ServiceStanding.State.BLOCKED);
    assertThat(blocked.waiting().getLast()).startsWith("On 2 instances, too little memory is free");
    assertThat(blocked.events().getFirst().message()).contains(blocked.waiting());
    assertThat(
            new Inspector(present().catalog(), new Moment(0)).diagnose(CLUSTER, "blog").sentences())
        .containsAll(blocked.waiting());
    assertThat(
            ecs.call("DescribeServices", "{'services': ['blog']}")
                .at("/services/0/events/0")
                .propertyNames())
        .containsExactly("id", "createdAt", "message");
    assertThat(reconcileBlog().catalog().service(CLUSTER, "blog"))
        .as("a second pass does not change the service")
        .isEqualTo(mirror.at(OptionalLong.of(then)).catalog().service(CLUSTER, "blog"));

    ecs.call("UpdateService", "{'service': 'blog', 'taskDefinition': 'web'}");

    assertThat(blog(reconcileBlog()).waiting()).isEmpty();
    assertThat(blog(mirror.at(OptionalLong.of(then)))).isEqualTo(blocked);
  }

  private Scene reconcileBlog() {
    ServiceScheduler.Pace pace = new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);
    try (ServiceReconciler services =
        new ServiceReconciler(new Engine(mirror.store(), manager.realm()), pace)) {
      var _ =
          services.reconcile(
              mirror.store().current(), new Touched.Name(CLUSTER, "blog"), Shares.ALL);
    }
    return present();
  }

  private static ServiceViews.Detail blog(Scene scene) {
    return ServiceViews.detail(
        scene.catalog(), CLUSTER, scene.services(CLUSTER).getFirst(), scene.tasks(CLUSTER));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCrashLoopShowsAlsoWhileEnoughTasksRun(boolean isUpdate) {
    launch("blog", 9);
    live.forEach(task -> report(task, "RUNNING"));
    if (isUpdate) {
      ecs.call("UpdateService", "{'service': 'blog', 'forceNewDeployment': true}");
    }
    Key details = Key.of("ecs/service-details/default/blog");
    String stored = client.snapshot().get(details).orElseThrow().value().text();
    Value failing = Value.of(stored.replace("\"consecutive\":0", "\"consecutive\":2"));

    var _ = client.commit(Transaction.blind().put(details, failing).build()).orThrow();

    assertThat(present().services(CLUSTER).getFirst().state())
        .isEqualTo(ServiceStanding.State.CRASHING);
  }

  @Test
  void aMomentBeforeTheIndexIsGoneBelowTheFloor() {
    OptionalLong early = OptionalLong.of(mirror.history().coverage().oldest() - 2);
    assertThat(mirror.at(early).catalog().order()).isEqualTo(early.getAsLong());

    var _ = client.admin().retention().moveFloor(client.snapshot().order());
    boolean _ = mirror.history().maintain();

    assertThatThrownBy(() -> mirror.at(early))
        .isInstanceOfSatisfying(
            OrdinalException.class,
            gone -> assertThat(gone.kind()).isEqualTo(OrdinalException.Kind.OUT_OF_RANGE));
  }

  @Test
  void anUnindexedMomentShowsAlthoughAnEarlierOneIsNoLongerRetained() {
    mirror.close();
    mirror = new ClusterMirror(new ClusterStore(client), 0);
    long oldest = present().catalog().order();
    launch("shop", 1);
    Scene atFloor = present();
    for (int i = 0; i < 10; i++) {
      launch("shop", 1);
    }
    Scene _ = present();
    Scene _ = mirror.at(OptionalLong.of(oldest));
    long floor = atFloor.catalog().order();

    var _ = client.admin().retention().moveFloor(OrderId.of(floor));

    assertThat(mirror.at(OptionalLong.of(floor)).tiles(CLUSTER)).isEqualTo(atFloor.tiles(CLUSTER));
  }

  @Test
  void aClusterHasNoTasksBeforeItExistsWithoutAskingTheStore() {
    long before = present().catalog().order();
    ecs.call("CreateCluster", "{'clusterName': 'later'}");
    Scene _ = present();
    Scene past = mirror.at(OptionalLong.of(before));

    // From here on, the store refuses a scan at that moment.
    var _ = client.admin().retention().moveFloor(client.snapshot().order());

    assertThat(past.tasks("later").find(new TaskIndex.Search("", "", "", 0)).tasks().items())
        .isEmpty();
  }

  @Test
  void tooManyChangesAreNotKeptForALaterList() {
    OutdatedTasks outdated = new OutdatedTasks(present().tasks(CLUSTER));

    assertThat(outdated.after(Collections.nCopies(200_000, "a")).orElseThrow().after(List.of("b")))
        .isEmpty();
  }

  @Test
  void aReloadedMirrorShowsTasksThatNoChangeHasNamed() {
    LiveScene scene = new LiveScene(present().catalog());
    scene.shown().prepare(CLUSTER);
    launch("shop", 2);
    mirror.store().watch(loaded -> scene.note(loaded, mirror.store().latest()));
    long _ = mirror.store().awaitWatchers();

    assertThat(
            scene.shown().tasks(CLUSTER).find(new TaskIndex.Search("", "", "", 0)).tasks().items())
        .hasSize(2);
  }

  @Test
  void aForeignRowHidesNoTask() {
    launch("shop", 2);
    for (String name : List.of("junk", "x".repeat(400))) {
      present().prepare(CLUSTER);
      Key foreign = Key.of("ecs/tasks/default/" + name);
      var _ = client.commit(Transaction.blind().put(foreign, Value.of("?")).build()).orThrow();
      assertThat(present().tasks(CLUSTER).find(new TaskIndex.Search("", "", "", 0)).tasks().items())
          .hasSize(2);
      var _ = client.commit(Transaction.blind().delete(foreign).build()).orThrow();

      assertThat(present().tasks(CLUSTER).find(new TaskIndex.Search("", "", "", 0)).tasks().items())
          .hasSize(2);
    }
  }

  private Scene present() {
    Catalog _ = mirror.store().current();
    mirror.showPresent();
    return mirror.latest();
  }

  private void addInstance() {
    instances.add(new FakeInstance(manager.port(), CLUSTER, ""));
  }

  private void replaceInstance() {
    try (FakeInstance old = instances.removeFirst()) {
      ecs.call(
          "DeregisterContainerInstance",
          "{'containerInstance': '%s', 'force': true}".formatted(old.arn()));
    }
    live.clear();
    addInstance();
  }

  private void launch(String service, int count) {
    TaskDefinition web = mirror.store().current().usableDefinition("web");
    String deployment =
        mirror
            .store()
            .latest()
            .service(CLUSTER, service)
            .orElseThrow()
            .deployments()
            .getFirst()
            .id();
    TaskTemplate tasks =
        TaskTemplate.of(CLUSTER, web, PlacementRules.of("service:" + service, web), deployment);
    List<String> ids =
        Stream.generate(() -> new UUID(chance.nextLong(), 0).toString()).limit(count).toList();
    live.addAll(
        new TaskRequests(new Engine(mirror.store(), manager.realm()))
            .start(tasks, ids, true)
            .tasks());
  }

  private void report(String task, String status) {
    ecs.call("SubmitTaskStateChange", "{'task': '%s', 'status': '%s'}".formatted(task, status));
  }
}
