package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.console.page.PageTable;
import dev.ordinal.console.source.Sources;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.ForeignCertificate;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A console with a login, on a store that enforces rules. The console itself may do everything. */
class LoginIT {
  private static final TokenMint MINT = new TokenMint("key");
  private static final ForeignCertificate AUTHORITY = ForeignCertificate.authority("CN=root");
  private static final String EVERY_PARAMETER =
      "?cluster=default&id=x&name=x&key=payroll/a&prefix=payroll/&since=1&order=1&action=stop";

  @TempDir static Path folder;
  private static TestCluster store;
  private static OrdinalClient boss;
  private static Console console;
  private static long both;

  @BeforeAll
  static void start() throws IOException {
    store = TestCluster.start(folder.resolve("store"), 1);
    AccessChanges.add(store.channel(1), List.of(MINT.rule()));
    AccessChanges.add(store.channel(1), AccessChanges.administeredBy("boss"));
    Path token = Files.writeString(folder.resolve("boss.jwt"), token("boss"));
    boss = OrdinalClient.builder(store.addresses()).token(token).build();
    grant("ann", "shop/", Right.READ, Right.SUBSCRIBE);
    grant("reader", "ecs/", Right.READ);
    ecs("CreateCluster", "{}");
    both =
        boss.commit(
                Transaction.blind()
                    .put(Key.of("shop/a"), Value.of("open"))
                    .put(Key.of("payroll/a"), Value.of("salary"))
                    .build())
            .orThrow()
            .order()
            .value();
    TlsSettings own =
        ForeignCertificate.of("CN=console")
            .signedBy(AUTHORITY)
            .write(folder.resolve("console.pem"), AUTHORITY);
    Console.Login login = new Console.Login(Optional.of(new TlsCredentials(own)), Set.of());
    System.setProperty("ordinal.token.file", token.toString());
    try {
      console =
          Console.start(
              new Console.Settings(
                  store.addresses(),
                  new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                  Optional.of(login),
                  Optional.empty(),
                  false));
    } finally {
      System.clearProperty("ordinal.token.file");
    }
  }

  @AfterAll
  static void stop() {
    console.close();
    boss.close();
    store.close();
  }

  private static String token(String identity) {
    return MINT.token(TokenMint.claims(identity, Duration.ofHours(1)));
  }

  private static void grant(String identity, String prefix, Right... rights) {
    List<AccessRule> rules = new ArrayList<>(List.of(new AccessRule.Member(identity, identity)));
    Stream.of(rights)
        .forEach(right -> rules.add(new AccessRule.Grant(identity, right, Key.of(prefix))));
    boss.admin().access().change(rules, List.of());
  }

  private static Visitor with(TlsSettings tls) {
    return new Visitor(
        console, HttpClient.newBuilder().sslContext(new TlsCredentials(tls).context()));
  }

  private static Visitor stranger() {
    return with(new TlsSettings(null, null, folder.resolve("console.pem")));
  }

  private static Visitor loggedIn(String identity) {
    Visitor visitor = stranger();
    var response = visitor.post("login", "{'token': '%s'}".formatted(token(identity)));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.headers().allValues("Set-Cookie")).as("other ports would get it").isEmpty();
    return visitor;
  }

  /** Every request that reads, so that a new one is tested without a change here. */
  private static List<String> allRequests() {
    try (Sources sources = new Sources(store.addresses(), Optional.empty())) {
      PageTable pages = new PageTable(sources);
      Console.pages(Optional.empty(), false, Optional.empty()).addTo(pages, sources);
      return List.copyOf(pages.names());
    }
  }

  @Test
  void aStrangerGetsNothingButTheLoginPage() {
    try (Visitor stranger = stranger()) {
      assertThat(stranger.get("/").statusCode()).isEqualTo(200);
      assertThat(stranger.view("entry").has("pulse")).isFalse();
      assertThat(allRequests())
          .allSatisfy(
              name -> assertThat(stranger.status(name + EVERY_PARAMETER)).as(name).isEqualTo(401));
      assertThat(stranger.post("act", "{'action': 'stop'}").statusCode()).isEqualTo(401);
    }
  }

  @Test
  void onlyAValidTokenOfSomebodyWithRightsLogsIn() {
    String foreign = new TokenMint("key").token(TokenMint.claims("boss", Duration.ofHours(1)));
    String expired = MINT.token(TokenMint.claims("boss", Duration.ofHours(-1)));
    try (Visitor stranger = stranger()) {
      for (String token : List.of("nonsense", foreign, expired, token("nobody"))) {
        var response = stranger.post("login", "{'token': '%s'}".formatted(token));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(401);
      }
      assertThat(stranger.session()).isEmpty();
    }
  }

  @Test
  void aViewerIsRefusedEverythingOutsideTheirPrefix() {
    Set<String> forAnyRight =
        Set.of("pulse", "live", "overview", "moment", "schedulers", "transaction");
    try (Visitor ann = loggedIn("ann")) {
      for (String name : allRequests()) {
        if (!forAnyRight.contains(name)) {
          assertThat(ann.status(name + EVERY_PARAMETER)).as(name).isEqualTo(403);
        }
      }
      assertThat(ann.status("fleet")).as("without a cluster").isEqualTo(403);
    }
  }

  @Test
  void aViewerSeesTheirOwnKeysAndNoCallers() {
    try (Visitor ann = loggedIn("ann");
        Visitor administrator = loggedIn("boss")) {
      for (String request :
          List.of(
              "data",
              "journal",
              "data-difference?since=1",
              "transaction?order=" + both,
              "key?key=shop/a")) {
        assertThat(ann.view(request).toString())
            .contains("shop/")
            .doesNotContain("payroll", "salary", "ecs/", "boss");
      }
      assertThat(administrator.view("transaction?order=" + both).toString())
          .contains("salary", "boss");
      await().until(() -> administrator.view("overview").path("clusters").size() == 1);
      assertThat(ann.view("overview").path("clusters")).isEmpty();
      assertThat(ann.view("pulse").path("clusters")).isEmpty();
    }
  }

  @Test
  void aViewerPagesThroughThePoolsAndHoldersThatTheyMayRead() {
    Key pool = Key.of("node/a");
    Amounts one = Amounts.of("cpu", 1);
    Transaction.Builder rows =
        Transaction.blind()
            .createPool(pool, Amounts.of("cpu", 200))
            .createPool(Key.of("quota"), one);
    for (int i = 10; i < 70; i++) {
      rows.allocate(Key.of("team/" + i), Value.of(""), Demand.of(one, pool));
      rows.allocate(Key.of("others/" + i), Value.of(""), Demand.of(one, pool));
    }
    boss.commit(rows.build()).orThrow();
    grant("team", "team/", Right.READ);
    grant("team", "team/6", Right.READ);
    boss.admin()
        .access()
        .change(
            List.of(new AccessRule.Grant("team", AccessRule.Right.ALLOCATE, Key.of("node/"))),
            List.of());

    try (Visitor team = loggedIn("team")) {
      assertThat(team.view("pools").toString()).contains("node/a").doesNotContain("quota");
      await().untilAsserted(() -> assertThat(team.view("pool-map").toString()).contains("node/a"));
      for (String map : List.of("pool-map", "pool-map?at=" + boss.snapshot().order().value())) {
        assertThat(team.view(map).toString()).contains("node/a").doesNotContain("quota");
      }
      JsonNode first = team.view("holders?key=node/a");
      assertThat(first.toString()).contains("team/10", "cpu=1").doesNotContain("others/");
      assertThat(
              team.view("holders?key=node/a&first=" + first.path("next").asString()).path("items"))
          .hasSize(10);
    }
  }

  @Test
  void aViewerWithTheirNameInAGrantSeesOnlyTheirOwnPoolAndCalls() {
    Amounts one = Amounts.of("cpu", 1);
    Transaction.Builder full = Transaction.blind();
    for (String name : List.of("n1", "n10")) {
      Key pool = Key.of("fleet/" + name);
      full.createPool(pool, one)
          .allocate(Key.of("fleet/%s/busy".formatted(name)), Value.of(""), Demand.of(one, pool));
    }
    boss.commit(full.build()).orThrow();
    grant("n1", "fleet/{identity}", Right.READ);

    try (Visitor agent = loggedIn("n1");
        Visitor administrator = loggedIn("boss");
        Placer placer = boss.placer(List.of(Key.of("fleet/")))) {
      for (String task : List.of("fleet/n10/next", "fleet/n1/next")) {
        PlacementRequest request = PlacementRequest.of(Key.of(task), Value.of(""), one);
        var _ = placer.place(request, PlacementWait.upTo(Duration.ofHours(1)));
      }
      for (String view : List.of("pools", "pool-map", "data", "key?key=fleet/n1")) {
        await()
            .untilAsserted(() -> assertThat(agent.view(view).toString()).contains("\"fleet/n1\""));
        assertThat(agent.view(view).toString()).doesNotContain("n10");
      }
      assertThat(agent.status("key?key=fleet/n10")).isEqualTo(403);
      await().until(() -> administrator.view("waiting?prefix=fleet/").path("total").asInt() == 2);
      assertThat(administrator.view("waiting").toString()).contains("boss");
      assertThat(agent.view("waiting").toString())
          .contains("fleet/n1/next")
          .doesNotContain("fleet/n10/next", "boss");
    }
  }

  @Test
  void aReaderOfClustersCannotAct() {
    try (Visitor reader = loggedIn("reader")) {
      assertThat(reader.status("services?cluster=default")).isEqualTo(200);
      assertThat(reader.view("pulse").path("changesClusters").asBoolean()).isFalse();
      for (String action : List.of("scale", "stop", "drain", "activate")) {
        assertThat(
                reader
                    .post(
                        "act",
                        "{'action': '%s', 'cluster': 'default', 'id': 'x', 'count': 1}"
                            .formatted(action))
                    .body())
            .contains("reader lacks the right write on ecs/");
      }
    }
  }

  @Test
  void aTeamSeesItsClusterAndChangesOnlyItsOwnService() {
    grant("red", ClusterRight.TEAM.prefix("default/red"), Right.WRITE);
    grant("blue", ClusterRight.TEAM.prefix("default/blue"), Right.WRITE);
    ecs(
        "RegisterTaskDefinition",
        "{'family':'red','containerDefinitions':[{'name':'c','image':'i','memory':8}]}");
    String share = "'taskDefinition':'red','tags':[{'key':'ordinal:share','value':'red'}]}";
    ecs("CreateService", "{'serviceName':'web','desiredCount':0," + share);
    String task =
        ecs("RunTask", "{'launchType':'FARGATE'," + share)
            .requiredAt("/tasks/0/taskArn")
            .asString();
    String scale = "{'action': 'scale', 'cluster': 'default', 'id': 'web', 'count': 1}";
    try (Visitor red = loggedIn("red");
        Visitor blue = loggedIn("blue")) {
      await().until(() -> blue.status("service?cluster=default&name=web") == 200);
      assertThat(blue.post("act", scale).body()).contains("FORBIDDEN", "belongs to share red");
      assertThat(blue.view("pulse").path("owned").valueStream().map(JsonNode::asString))
          .containsExactly("default/blue");
      assertThat(blue.view("service?cluster=default&name=web").at("/service/share").asString())
          .isEqualTo("red");
      assertThat(blue.status("logs?cluster=default&name=" + task)).isEqualTo(403);
      assertThat(blue.status("key?key=ecs/services/default/web")).isEqualTo(403);
      assertThat(blue.status("services?cluster=other")).isEqualTo(403);
      assertThat(red.post("act", scale).statusCode()).isEqualTo(200);
      assertThat(red.view("changes?cluster=default").toString())
          .contains("UpdateService", "service/web", "desiredCount=1")
          .doesNotContain("blue");
    }
  }

  private static JsonNode ecs(String operation, String body) {
    try (ClusterStore clusters = new ClusterStore(boss)) {
      ApiContext site =
          new ApiContext(
              clusters, new Realm("us-east-1", "000000000000"), InstantSource.system(), 1);
      return JsonMapper.shared()
          .readTree(
              new EcsApi(site)
                  .answer(operation, body.replace('\'', '"'), new ApiRequest(operation, "", 0)));
    }
  }

  @Test
  void aRevokedRightEndsTheOpenStream() {
    grant("leaver", "shop/", Right.READ);
    try (Visitor leaver = loggedIn("leaver");
        Stream<String> events = leaver.follow("live").body()) {
      boss.admin().access().change(List.of(), List.of(new AccessRule.Member("leaver", "leaver")));
      assertThat(events.limit(300)).anyMatch(line -> line.contains("leaver has no rights"));
      assertThat(leaver.status("data")).isEqualTo(401);
    }
  }

  @Test
  void aSessionIsWorthlessAfterTheLogout() {
    try (Visitor ann = loggedIn("ann");
        Visitor thief = stranger()) {
      String session = ann.session();
      assertThat(thief.get("/api/data", "Ordinal-Session", session).statusCode()).isEqualTo(200);
      ann.post("logout", "{}");
      assertThat(thief.get("/api/data", "Ordinal-Session", session).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void aConsoleWithCredentialsAndNoLoginNeedsItsPrintedLink() {
    System.setProperty("ordinal.token.file", folder.resolve("boss.jwt").toString());
    try (Console local = Console.local(store.addresses(), 0);
        Visitor visitor = new Visitor(local)) {
      String secret = local.url().substring(local.url().indexOf('=') + 1);
      assertThat(visitor.status("data")).isEqualTo(401);
      assertThat(visitor.get("/api/data", "Ordinal-Session", "guess").statusCode()).isEqualTo(401);
      assertThat(visitor.get("/api/data", "Ordinal-Session", secret).body()).contains("payroll/");
    } finally {
      System.clearProperty("ordinal.token.file");
    }
  }

  @Test
  void aSubscriberDoesNotSeeWhatAKeyHeldBefore() {
    grant("follower", "news/", Right.SUBSCRIBE);
    boss.commit(Transaction.blind().put(Key.of("news/a"), Value.of("draft")).build()).orThrow();
    OrderId order =
        boss.commit(Transaction.blind().put(Key.of("news/a"), Value.of("final")).build())
            .orThrow()
            .order();
    try (Visitor follower = loggedIn("follower")) {
      assertThat(follower.view("transaction?order=" + order.value()).toString())
          .contains("CHANGED", "final")
          .doesNotContain("draft");
    }
  }

  @Test
  void aCertificateOfTheAuthorityGivesTheRightsOfItsName() {
    try (Visitor ann =
        with(
            ForeignCertificate.of("CN=ann")
                .signedBy(AUTHORITY)
                .write(folder.resolve("ann.pem"), AUTHORITY))) {
      assertThat(ann.view("pulse").path("identity").asString()).isEqualTo("ann");
      assertThat(ann.status("key?key=shop/a")).isEqualTo(200);
      assertThat(ann.status("key?key=payroll/a")).isEqualTo(403);
    }
  }

  @Test
  void aCertificateOfAnotherAuthorityIsNobody() {
    ForeignCertificate forged =
        ForeignCertificate.of("CN=boss").signedBy(ForeignCertificate.authority("CN=root"));
    try (Visitor forger = with(forged.write(folder.resolve("forged.pem"), AUTHORITY))) {
      assertThatThrownBy(() -> forger.status("data")).hasCauseInstanceOf(IOException.class);
    }
  }
}
