package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A moment is derived from others that were shown, and looks the same whichever those were. */
class PastMomentsIT {
  private final Random chance = new Random(Long.getLong("ordinal.seed", 1));
  private TestManager manager;
  private EcsClient ecs;
  private FakeInstance instance;
  private OrdinalClient client;
  private Console console;
  private Visitor visitor;

  @BeforeEach
  void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    instance = new FakeInstance(manager.port(), "default", "");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'web', 'containerDefinitions': [{'name': 'a', 'image': 'i', 'memory': 8}]}");
    client = OrdinalClient.connect(manager.storeAddresses());
    console = Console.local(manager.storeAddresses(), 0);
    visitor = new Visitor(console);
  }

  @AfterEach
  void stop() {
    visitor.close();
    console.close();
    client.close();
    instance.close();
    manager.close();
  }

  private long now() {
    return client.snapshot().order().value();
  }

  private String run() {
    return ecs.run("{'taskDefinition': 'web'}");
  }

  private String pagesAt(long order) {
    return visitor.view("fleet?cluster=default&at=" + order).toString()
        + visitor.view("tasks?cluster=default&at=" + order);
  }

  @Test
  void aJobLacksASchedulerUntilOneRuns() {
    manager.stopManager(); // It would start a scheduler for the job.
    try (ClusterStore store = new ClusterStore(client)) {
      JobRequest request = JobRequest.builder("default", "web").build();
      var _ = new Jobs(store, InstantSource.system()).submit("report", request);
    }
    String job = "job?cluster=default&name=report";
    long submitted = now();

    try (BatchScheduler _ = BatchScheduler.start(manager.storeAddresses(), manager.realm())) {
      assertThat(visitor.view(job + "&at=" + submitted).path("lacksScheduler").asBoolean())
          .isTrue();
      await().until(() -> !visitor.view(job).path("lacksScheduler").asBoolean());
    }
  }

  @Test
  void momentsInAnyOrderShowWhatTheyShowedWhenTheyWereThePresent() {
    SortedMap<Long, String> shown = new TreeMap<>();
    List<String> running = new ArrayList<>();
    for (int step = 0; step < 20; step++) {
      if (running.isEmpty() || chance.nextInt(3) > 0) {
        running.add(run());
      } else {
        String task = running.remove(chance.nextInt(running.size()));
        ecs.call("SubmitTaskStateChange", "{'task': '%s', 'status': 'STOPPED'}".formatted(task));
      }
      long order = now();
      shown.put(order, pagesAt(order));
    }
    assertThat(shown.values()).doesNotHaveDuplicates();
    List<Long> orders = new ArrayList<>(shown.keySet());
    for (int round = 0; round < 3; round++) {
      Collections.shuffle(orders, chance);
      orders.forEach(order -> assertThat(pagesAt(order)).isEqualTo(shown.get(order)));
    }
  }

  @Test
  void theIndexGrowsBackToTheFloorAndADroppedMomentIsGone() {
    String _ = run();
    long dropped = now();
    String _ = run();
    await().until(() -> visitor.view("pulse").at("/history/oldest").asLong(-1) == 0);
    assertThat(tasks("&at=" + dropped)).isEqualTo(1);

    var _ = client.admin().retention().moveFloor(OrderId.of(now()));

    await()
        .until(() -> visitor.get("/api/fleet?cluster=default&at=" + dropped).statusCode() == 410);
  }

  @Test
  void pastKeysAreListedAsTheyWereInsideAndAroundTheIndex() {
    List<String> names =
        new ArrayList<>(
            List.of("a", "a/b", "ecs", "ecs/", "ecs0", "ecs0/a", "z/z", "y".repeat(Key.BYTES_MAX)));
    IntStream.range(100, 170).forEach(i -> names.add("ecs/many/" + i));
    Transaction.Builder creation = Transaction.blind();
    names.forEach(name -> creation.put(Key.of(name), Value.of(name)));
    long then = client.commit(creation.build()).orThrow().order().value();
    List<String> shown = listings("");
    Transaction.Builder change = Transaction.blind();
    names.forEach(name -> change.delete(Key.of(name)));
    Stream.of("b", "ecs/later/a", "ecs/many/0", "zz")
        .forEach(name -> change.put(Key.of(name), Value.of(name)));
    var _ = client.commit(change.build()).orThrow();
    assertThat(tasks("&at=" + now())).isZero(); // The mirror has the change now.
    await().until(() -> visitor.view("pulse").at("/history/oldest").asLong(-1) == 0);

    assertThat(listings("&at=" + then)).isEqualTo(shown);
    assertThat(shown.getFirst()).contains("\"a/\"", "\"ecs\"", "\"ecs/\"", "\"ecs0/\"", "\"z/\"");
  }

  private List<String> listings(String moment) {
    return Stream.of("", "ec", "ecs/", "ecs/many/", "ecs/many/&first=ecs/many/150", "ecs/later/")
        .map(prefix -> visitor.view("data?prefix=" + prefix + moment).toString())
        .toList();
  }

  @Test
  void aSearchAlsoNarrowsAComparison() {
    long before = now();
    String _ = run();
    for (String name : List.of("shop", "blog")) {
      ecs.call(
          "CreateService",
          "{'serviceName': '%s', 'taskDefinition': 'web', 'desiredCount': 0}".formatted(name));
    }
    String query = "-difference?cluster=default&since=%d&at=%d&text=".formatted(before, now());
    String id = instance.arn().substring(instance.arn().lastIndexOf('/') + 1);

    assertThat(differing("services" + query)).containsExactly("blog", "shop");
    assertThat(differing("services" + query + "SHO")).containsExactly("shop");
    assertThat(differing("fleet" + query + id)).containsExactly(id);
    assertThat(differing("fleet" + query + "nothing")).isEmpty();
  }

  private List<String> differing(String view) {
    return visitor.view(view).path("entries").findValuesAsString("id");
  }

  private int tasks(String moment) {
    return visitor.view("fleet?cluster=default" + moment).at("/map/totals/tasks").asInt();
  }

  @Test
  void aRowThatIsNoTaskLeavesTheMapReadable() {
    String _ = run();
    Key junk = Key.of("ecs/tasks/default/junk");
    var _ = client.commit(Transaction.blind().put(junk, Value.of("?")).build()).orThrow();

    assertThat(tasks("&at=" + now())).isEqualTo(1);
  }

  @Test
  void aShareOfAGpuShowsOnItsInstanceAndItsTask() {
    ecs.call(
        "RegisterContainerInstance",
        """
        {'containerInstanceArn': '%s', 'platformDevices': [{'id': 'g0', 'type': 'GPU'}],
         'totalResources': [{'name': 'CPU', 'integerValue': 4096},
                            {'name': 'MEMORY', 'integerValue': 4096}]}
        """
            .formatted(instance.arn()));
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'containerDefinitions': [{'name': 'a', 'image': 'i', 'memory': 8,
          'resourceRequirements': [{'type': 'GPU', 'value': '0.25'}]}]}
        """);
    String task = Realm.name(Realm.Kind.TASK, run());
    String then = "?cluster=default&at=" + now();
    String _ = run();

    assertThat(visitor.view("fleet?cluster=default&at=" + now()).at("/map/totals/gpu/used").asInt())
        .isEqualTo(500);
    String id = Realm.name(Realm.Kind.CONTAINER_INSTANCE, instance.arn());
    assertThat(visitor.view("instance" + then + "&id=" + id).at("/gpus/0/freeMilli").asInt())
        .isEqualTo(750);
    assertThat(visitor.view("task" + then + "&id=" + task).path("gpus").asString())
        .isEqualTo("0.25 of g0");
  }

  @Test
  void aJobWithoutAnyTaskSaysWhyItWaits() {
    TaskSettings large = new TaskSettings(null, 3000, null, null, null, null);
    try (ClusterStore store = new ClusterStore(client)) {
      JobRequest gang =
          JobRequest.builder("default", "web").count(2).gang(true).settings(large).build();
      var _ = new Jobs(store, InstantSource.system()).submit("pair", gang);
    }

    assertThat(visitor.view("jobs?cluster=default&at=" + now()).path("total").asInt()).isOne();
    assertThat(visitor.view("job?cluster=default&name=pair").at("/size/memory").asInt())
        .isEqualTo(3000);
    assertThat(visitor.view("diagnosis?cluster=default&name=pair").toString())
        .contains("2 tasks left to start", "room for 1 of 2 tasks", "too little memory is free");
  }
}
