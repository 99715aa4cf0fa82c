package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The views of a console on a store with a cluster manager. */
class ConsolePagesIT {
  private static final String SECRET = "hunter2";

  @TempDir static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static FakeInstance instance;
  private static OrdinalClient client;
  private static Console console;
  private static Visitor visitor;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    instance = new FakeInstance(manager.port(), "default", "");
    define("web", 100);
    define("huge", 100_000);
    client = OrdinalClient.connect(manager.storeAddresses());
    console = Console.local(manager.storeAddresses(), 0);
    visitor = new Visitor(console);
  }

  @AfterAll
  static void stop() {
    visitor.close();
    console.close();
    client.close();
    instance.close();
    manager.close();
  }

  private static void define(String family, int memory) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [{'name': 'app', 'image': 'any', 'cpu': 1024,
          'memory': %d, 'environment': [{'name': 'DB', 'value': '%s'}]}]}
        """
            .formatted(family, memory, SECRET));
  }

  private static long commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow().order().value();
  }

  private static long put(String key, String value) {
    return commit(Transaction.blind().put(Key.of(key), Value.of(value)));
  }

  private static long now() {
    return client.snapshot().order().value();
  }

  private static void act(String fields) {
    var response = visitor.post("act", "{'cluster': 'default', %s}".formatted(fields));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  @Test
  void theClusterShowsAsItWasAtAnyMoment() {
    long empty = now();
    String arn = ecs.run("{'taskDefinition': 'web'}");
    String task = arn.substring(arn.lastIndexOf('/') + 1);
    long started = now();
    ecs.call("SubmitTaskStateChange", "{'task': '%s', 'status': 'STOPPED'}".formatted(arn));

    assertThat(visitor.view("fleet?cluster=default&at=" + now()).at("/map/totals/tasks").asInt())
        .isZero();
    assertThat(
            visitor.view("fleet?cluster=default&at=" + started).at("/map/totals/cpu/used").asInt())
        .isEqualTo(1000);
    assertThat(
            visitor
                .view("task?cluster=default&id=%s&at=%d".formatted(task, started))
                .at("/task/state")
                .asString())
        .isEqualTo("PENDING");
    assertThat(visitor.status("task?cluster=default&id=%s&at=%d".formatted(task, empty)))
        .isEqualTo(404);
    assertThat(
            visitor
                .view("fleet-difference?cluster=default&since=%d&at=%d".formatted(empty, started))
                .at("/entries/0/fields/0")
                .toString())
        .isEqualTo("{\"name\":\"tasks\",\"before\":\"0\",\"after\":\"1\"}");
  }

  @Test
  void theMapSaysWhyADefinitionDoesNotFit() {
    assertThat(visitor.view("fleet?cluster=default&fit=huge").at("/map/groups/0/cards").toString())
        .contains("Too little memory is free: the task needs");
    JsonNode fleet = visitor.view("fleet?cluster=default&fit=web");
    String id = fleet.at("/map/groups/0/cards/0/tile/id").asString();
    assertThat(fleet.at("/fit/fitting").asInt()).isEqualTo(1);
    assertThat(
            visitor.view("instance?cluster=default&fit=huge&id=" + id.substring(0, 8)).toString())
        .contains(id, "Too little memory is free");
  }

  @Test
  void aMomentIsTheSameWhicheverMomentsWereShownBefore() {
    List<Long> moments = new ArrayList<>();
    List<List<String>> expected = new ArrayList<>();
    List<String> stopped = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String arn = ecs.run("{'taskDefinition': 'web', 'group': 'slid'}");
      String id = arn.substring(arn.lastIndexOf('/') + 1);
      moments.add(now());
      expected.add(Stream.concat(Stream.of(id + " PENDING"), stopped.stream()).toList());
      ecs.call("SubmitTaskStateChange", "{'task': '%s', 'status': 'STOPPED'}".formatted(arn));
      stopped.addFirst(id + " FAILED");
      moments.add(now());
      expected.add(List.copyOf(stopped));
    }
    stopped.forEach(each ->
        commit(
            Transaction.blind()
                .delete(Key.of("ecs/tasks/default/" + each.replace(" FAILED", "")))));

    for (int step : List.of(5, 0, 1, 2, 4, 3, 7, 6)) {
      String moment = "?cluster=default&at=" + moments.get(step);
      assertThat(slidTasks(moment)).containsExactlyInAnyOrderElementsOf(expected.get(step));
      assertThat(visitor.view("fleet" + moment).at("/map/totals/tasks").asInt())
          .isEqualTo(1 - step % 2);
    }
    await().until(() -> slidTasks("?cluster=default").isEmpty());
  }

  private static List<String> slidTasks(String query) {
    return visitor
        .view("tasks" + query + "&group=slid")
        .at("/tasks/items")
        .valueStream()
        .map(task -> task.path("id").asString() + " " + task.path("state").asString())
        .toList();
  }

  @Test
  void aLongNameFromALinkIsCutInTheAnswer() {
    assertThat(visitor.get("/api/service?cluster=default&name=" + "x".repeat(200)).body())
        .contains("There is no service 'xxx")
        .doesNotContain("x".repeat(50));
  }

  @Test
  void aLabelHidesASecretInItsValue() {
    long order =
        commit(
            Transaction.blind()
                .put(Key.of("labelled"), Value.of(""))
                .label("source", "postgres://app:%s@db/x".formatted(SECRET)));
    assertThat(visitor.view("transaction?order=" + order).toString())
        .contains("source")
        .doesNotContain(SECRET);
  }

  @Test
  void anActionIsAnnouncedWithoutEffectAndThenDone() {
    ecs.call(
        "CreateService", "{'serviceName': 'shop', 'taskDefinition': 'web', 'desiredCount': 1}");
    await().until(() -> visitor.status("service?cluster=default&name=shop") == 200);
    assertThat(visitor.view("consequences?cluster=default&action=scale&id=shop&count=4").toString())
        .contains("from 1 to 4", "starts 4 tasks");
    assertThat(
            visitor
                .get("/api/consequences?cluster=default&action=scale&id=shop&count=10001")
                .body())
        .contains("desiredCount is 0 to 10000, not 10001.");
    assertThat(visitor.view("service?cluster=default&name=shop").at("/service/desired").asInt())
        .isEqualTo(1);
    long before = now();

    act("'action': 'scale', 'id': 'shop', 'count': 4");

    assertThat(visitor.view("journal?label=console=anonymous").toString())
        .contains("ecs/services/default/shop");

    assertThat(
            ecs.call("DescribeServices", "{'services': ['shop']}")
                .at("/services/0/desiredCount")
                .asInt())
        .isEqualTo(4);
    assertThat(visitor.view("services-difference?cluster=default&since=" + before).toString())
        .contains("\"before\":\"1\",\"after\":\"4\"");
  }

  @Test
  void noPageShowsASecret() {
    long before = now();
    List<String> keys = List.of("ecs-secrets/db", "app/password", "app/config", "app/env");
    List<String> values =
        List.of(
            SECRET,
            SECRET,
            "{\"db\":[{\"apiKey\":\"%s\"}]}".formatted(SECRET),
            "PASSWORD=" + SECRET);
    List<String> requests =
        new ArrayList<>(
            List.of(
                "journal",
                "data-difference?since=0",
                "data-difference?since=" + before,
                "data?prefix=app/",
                "data?prefix=ecs-secrets/",
                "data?prefix=ecs/definitions/web/",
                "key?key=ecs/definitions/web/0000000001"));
    for (int i = 0; i < keys.size(); i++) {
      Transaction.Builder write =
          Transaction.blind().put(Key.of(keys.get(i)), Value.of(values.get(i)));
      requests.add("transaction?order=" + commit(write.label("token", SECRET)));
      requests.add("key?key=" + keys.get(i));
    }
    requests.add("transaction?order=" + commit(Transaction.blind().delete(Key.of("app/config"))));

    assertThat(requests)
        .allSatisfy(request -> assertThat(visitor.view(request).toString()).doesNotContain(SECRET));
    assertThat(visitor.view("journal?label=token=" + SECRET).path("lines")).isEmpty();
  }

  @Test
  void aKeyHasItsHistory() {
    long first = put("price", "{\"net\":1,\"unit\":\"EUR\"}");
    put("price", "{\"net\":2,\"unit\":\"EUR\"}");

    JsonNode versions = visitor.view("key?key=price").path("versions");

    assertThat(versions.at("/0/change/fields").toString())
        .isEqualTo("[{\"name\":\"net\",\"before\":\"1\",\"after\":\"2\"}]");
    assertThat(versions.at("/1/order").asLong()).isEqualTo(first);
    assertThat(versions.at("/1/by/time").asLong()).isPositive();
  }

  @Test
  void aDifferenceLeavesOutWhatCameAndWent() {
    long before = put("diff/same", "1");
    put("diff/same", "1");
    put("diff/brief", "1");
    commit(Transaction.blind().delete(Key.of("diff/brief")).put(Key.of("diff/new"), Value.of("1")));

    JsonNode difference = visitor.view("data-difference?prefix=diff/&since=" + before);

    assertThat(difference.path("total").asInt()).isEqualTo(1);
    assertThat(difference.at("/entries/0/id").asString()).isEqualTo("diff/new");
  }

  @Test
  void aListingFoldsLargeFoldersAndContinuesOnTheNextPage() {
    Transaction.Builder keys = Transaction.blind();
    IntStream.range(0, 250).forEach(i -> keys.put(Key.of("tree/a/" + i), Value.of("")));
    IntStream.range(100, 160).forEach(i -> keys.put(Key.of("tree/k" + i), Value.of("")));
    commit(keys);

    JsonNode first = visitor.view("data?prefix=tree/");
    JsonNode second = visitor.view("data?prefix=tree/&first=" + first.path("next").asString());

    assertThat(first.path("entries").findValuesAsString("key"))
        .hasSize(50)
        .startsWith("tree/a/", "tree/k100");
    assertThat(second.path("entries").findValuesAsString("key"))
        .hasSize(11)
        .startsWith("tree/k149");
  }

  @Test
  void theJournalIsSearchedByKeyAndLabelAcrossPages() {
    IntStream.range(0, 120)
        .mapToObj(i ->
            client.commitAsync(
                Transaction.blind()
                    .put(Key.of("log/" + i), Value.of(""))
                    .label("odd", "" + i % 2)
                    .build()))
        .toList()
        .forEach(CompletableFuture::join);

    JsonNode first = visitor.view("journal?key=log/&label=odd=1");
    JsonNode second =
        visitor.view("journal?key=log/&label=odd=1&through=" + first.path("older").asLong());

    assertThat(
            Stream.concat(first.path("lines").valueStream(), second.path("lines").valueStream())
                .map(line -> line.path("order").asLong()))
        .hasSize(60)
        .doesNotHaveDuplicates()
        .isSortedAccordingTo(Comparator.reverseOrder());
    assertThat(second.has("older")).isFalse();
  }

  @Test
  void aCounterShowsItsBoundsAndClaims() {
    Key seats = Key.of("seats");
    commit(Transaction.blind().createCounter(seats, new Counter(10, 0, Long.MAX_VALUE)));
    // More leases than a page holds, and none of them has a claim.
    List<Lease> others =
        Stream.generate(() -> client.lease(Duration.ofHours(1))).limit(60).toList();
    try (Lease lease = client.lease(Duration.ofHours(1))) {
      commit(
          Transaction.blind()
              .group(
                  Group.builder()
                      .alternative(
                          new Alternative(List.of(), List.of(Operation.claim(seats, -3, lease))))
                      .build()));

      assertThat(visitor.view("key?key=seats").at("/content/bounds/high").asString())
          .isEqualTo("9223372036854775807");
      assertThat(visitor.view("leases?counter=seats").path("items").toString())
          .contains("" + lease.id(), "\"amount\":\"-3\"");
      assertThat(visitor.view("leases?counter=seats").path("total").asInt()).isEqualTo(1);
    } finally {
      others.forEach(Lease::close);
    }
    assertThat(client.admin().leases().describe(1)).isEmpty();
  }

  @Test
  void theSchedulersPageShowsWhoBeatWhom() {
    String room = "contested-room";
    long won =
        commit(Transaction.blind().put(Key.of(room), Value.of("0")).label("scheduler", "fast"));
    SchedulerFigures figures =
        new SchedulerFigures(
            "slow",
            new Moment(0),
            new SchedulerFigures.Tasks(1, 0, 0),
            new SchedulerFigures.Views(1, 1, 1),
            new TreeMap<>(Map.of(Conflict.ROOM, 1L)),
            new TreeMap<>(),
            null,
            List.of(new SchedulerFigures.Loss(room, Conflict.ROOM, won)));
    try (ClusterStore store = new ClusterStore(client);
        Announcement slow = store.announcement("slow")) {
      slow.tell(figures, store.current());

      await()
          .untilAsserted(() ->
              assertThat(visitor.view("schedulers").toString())
                  .contains("{\"winner\":\"fast\",\"loser\":\"slow\",\"count\":1}", room));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fleet?cluster=default&at=x",
        "fleet?cluster=default&at=999999999",
        "tasks?cluster=a/b",
        "fleet?cluster=default&by=colour",
        "key",
        "tasks?cluster=default&offset=-1",
        "data?at=999999999",
        "consequences?cluster=default&id=x&action=explode"
      })
  void aWrongRequestIsRefusedAsTheViewersFault(String request) {
    assertThat(visitor.status(request)).isIn(400, 410);
  }

  @Test
  void logsWithoutAManagerSayHowToGetThem() {
    assertThat(visitor.follow("logs?cluster=default&name=shop").body())
        .anyMatch(line -> line.contains("--manager URL"));
  }
}
