package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CommonNames;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.migration.Migration;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.program.StoredRights;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The namespaces, volumes and limits of teams, also beside older releases. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamPropertyIT {
  private static final String IN_SHARE = ",'tags':[{'key':'ordinal:share','value':'vision'}]";
  private static final String YEARLY = " --cron 0~0~29~2~*";

  private TwoTeams cluster;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    cluster = new TwoTeams(folder);
    ok("admin", "cluster network", "on");
    define("common", "");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private String ok(String key, String operation, String input) throws Exception {
    String answer = cluster.call(key, operation, input);
    assertThat(answer).doesNotContain("Exception", "__type");
    return answer;
  }

  private void define(String family, String volume) throws Exception {
    String shared =
        "{'name':'%s','dockerVolumeConfiguration':{'scope':'shared','autoprovision':true}}"
            .formatted(volume);
    ok(
        "admin",
        "RegisterTaskDefinition",
        """
        'family':'%s','volumes':[%s],'containerDefinitions':[{'name':'c','image':'i','memory':8,
        'portMappings':[{'name':'p','containerPort':80}]}]
        """
            .formatted(family, volume.isEmpty() ? "" : shared));
  }

  private static String service(String name, String family, int count) {
    return "'serviceName':'%s','taskDefinition':'%s','desiredCount':%s"
        .formatted(name, family, count);
  }

  private static String connect(String namespace, String more) {
    return ",'serviceConnectConfiguration':{'enabled':true,'namespace':'%s'%s}"
        .formatted(namespace, more);
  }

  private static String id(String kind, String answer) {
    return answer.replaceFirst(".*?(%s-\\w{16}).*".formatted(kind), "$1");
  }

  private Task awaitTask(String group, Predicate<Task> wanted) {
    return await()
        .until(
            () ->
                cluster.store().latest().tasks("default", group).stream().filter(wanted).findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  @Test
  void aTeamsNamespaceIsClosedUntilAnotherGetsTheRight() throws Exception {
    ok("vision", "servicediscovery:CreateHttpNamespace", "'Name':'vision.local'");
    String guest = service("guest", "common", 0) + connect("vision.local", "");
    ok("vision", "CreateService", guest.replace("guest", "host"));
    assertThat(cluster.call("speech", "CreateService", guest))
        .contains("--use-namespace vision.local");
    ok("speech", "CreateService", service("later", "common", 0));
    String update = "'service':'later'" + connect("Vision.local", "");
    assertThat(cluster.call("speech", "UpdateService", update)).contains("may not");

    Key right = Key.of(ClusterRight.USE_NAMESPACE.prefix("vision.local"));
    var _ =
        cluster
            .store()
            .client()
            .admin()
            .access()
            .change(
                List.of(new AccessRule.Grant("speech", AccessRule.Right.WRITE, right)), List.of());
    await().untilAsserted(() -> ok("speech", "CreateService", guest));
  }

  @Test
  void onlyTheNamesThatATeamAddsComeLastForOthers() throws Exception {
    ok("admin", "servicediscovery:CreateHttpNamespace", "'Name':'open'");
    String alias = connect("open", ",'services':[{'portName':'p','discoveryName':'%s'}]");
    ok("admin", "CreateService", service("stored", "common", 0) + alias.formatted("a") + IN_SHARE);
    ok("vision", "UpdateService", "'service':'stored'" + alias.formatted("b"));
    ok("vision", "CreateService", service("fresh", "common", 0) + alias.formatted("c"));

    assertThat(foreignNames("stored")).containsExactly("open/b.open");
    assertThat(foreignNames("fresh")).containsExactly("open/c.open", "fresh");
  }

  private Stream<String> foreignNames(String service) {
    Catalog seen = cluster.store().current();
    Listed.Claim claim =
        CommonNames.claim(seen, ServiceRecords.find(seen, "default", service).orElseThrow());
    return claim.names().stream().filter(name -> claim.isForeign(name, "speech"));
  }

  @Test
  void aRegistryCanBeDeletedOnceItsInstancesAreDeregistered() throws Exception {
    String space =
        id("ns", ok("vision", "servicediscovery:CreateHttpNamespace", "'Name':'vision-x'"));
    String registry =
        id(
            "srv",
            ok(
                "vision",
                "servicediscovery:CreateService",
                "'Name':'db','NamespaceId':'%s'".formatted(space)));
    ok(
        "vision",
        "CreateService",
        service("db", "common", 1)
            + ",'serviceRegistries':[{'registryArn':'%s'}]".formatted(registry));
    String task = awaitTask("service:db", Task::isRunning).id();
    String own = "'Id':'%s'".formatted(registry);
    String parent = "'ServiceId':'%s'".formatted(registry);
    assertThat(cluster.call("vision", "servicediscovery:DeleteService", own))
        .contains("ResourceInUse");
    assertThat(ok("vision", "servicediscovery:ListInstances", parent)).contains(task);

    ok(
        "vision",
        "servicediscovery:DeregisterInstance",
        parent + ",'InstanceId':'%s'".formatted(task));

    assertThat(ok("vision", "servicediscovery:ListInstances", parent)).doesNotContain(task);
    ok("vision", "servicediscovery:DeleteService", own);
  }

  @Test
  void noKindOfWorkMissesTheDataOfItsShare() throws Exception {
    define("vision-ledger", "ledger");
    String run = "'taskDefinition':'vision-ledger'";
    ok("admin", "RunTask", run + IN_SHARE);
    Task _ = awaitTask("family:vision-ledger", Task::isRunning);
    Map<String, String> work =
        Map.of(
            "RunTask",
            run,
            "CreateService",
            service("ledger", "vision-ledger", 0),
            "batch submit",
            "ledger vision-ledger",
            "batch schedule",
            "ledger vision-ledger" + YEARLY);
    for (Map.Entry<String, String> each : work.entrySet()) {
      assertThat(cluster.call("vision", each.getKey(), each.getValue()))
          .contains("ordinal cluster volume ledger --team vision");
    }
    ok("admin", "cluster volume", "ledger --team vision");
    for (Map.Entry<String, String> each : work.entrySet()) {
      ok("vision", each.getKey(), each.getValue());
    }
    assertThat(cluster.call("admin", "cluster volume", "ledger --remove")).contains("--force");
  }

  @Test
  void workStaysWithTheVolumeThatItHas() throws Exception {
    define("vision-cache", "cache");
    String schedule = "cache vision-cache --share vision" + YEARLY;
    String run = "'taskDefinition':'vision-cache'";
    ok("admin", "batch schedule", schedule);
    ok("admin", "CreateService", service("cache", "vision-cache", 0) + IN_SHARE);
    ok("vision", "RunTask", run);
    Task _ = awaitTask("family:vision-cache", Task::isRunning);

    assertThat(cluster.call("vision", "batch schedule", schedule)).contains("hand it over");
    assertThat(cluster.call("vision", "UpdateService", "'service':'cache','desiredCount':1"))
        .contains("hand it over");
    assertThat(cluster.call("admin", "RunTask", run)).contains("call the volume team.vision.cache");
    assertThat(cluster.call("admin", "cluster volume", "cache --team vision")).contains("--force");

    cluster.store().update(draft -> draft.deleteAll(new Shelf<>("migration", Object.class)));
    new Migration(cluster.store().client(), Duration.ofDays(1)).beforeStart();
    assertThat(VolumeRows.of(cluster.store().current(), "default", "cache").users())
        .containsExactly("vision");
    ok("vision", "RunTask", run);
  }

  @Test
  void aStoredRightThatVoidsTheLimitsOfATeamIsNamed() {
    AccessControl access = cluster.store().client().admin().access();
    Key team = Key.of(ClusterRight.TEAM.prefix("default/audio"));
    var _ =
        access.change(
            List.of(
                new AccessRule.Grant("audio", AccessRule.Right.WRITE, team),
                new AccessRule.Member("audio", "ann"),
                new AccessRule.Grant("rows", AccessRule.Right.WRITE, Key.of("ecs/")),
                new AccessRule.Member("rows", "ann")),
            List.of());
    assertThat(StoredRights.voiding(access).ofRole("audio"))
        .singleElement()
        .asString()
        .contains("ann also has --write ecs/", "ordinal access revoke rows --from ann");
  }

  @Test
  void aTeamOnlyAddsToANamespaceThatHasItsNameButIsNotItsOwn() throws Exception {
    String space =
        id("ns", ok("admin", "servicediscovery:CreateHttpNamespace", "'Name':'vision.site'"));
    String create = "'NamespaceId':'%s','Name':".formatted(space);
    String registry = id("srv", ok("admin", "servicediscovery:CreateService", create + "'db'"));
    ok("vision", "servicediscovery:CreateService", create + "'own'");
    assertThat(
            cluster.call(
                "vision", "servicediscovery:DeleteService", "'Id':'%s'".formatted(registry)))
        .contains("may not");
    ok(
        "admin",
        "CreateCluster",
        "'clusterName':'b','serviceConnectDefaults':{'namespace':'vision.all'}");
    assertThat(
            cluster.call("vision", "servicediscovery:CreateHttpNamespace", "'Name':'vision.all'"))
        .contains("NamespaceAlreadyExists");
  }

  @Test
  void anAdministratorDecidesAboutAVolumeOfTheDefaultShare() throws Exception {
    define("vision-lab", "lab");
    String run = "'taskDefinition':'vision-lab'";
    ok("admin", "RunTask", run);
    Task _ = awaitTask("family:vision-lab", Task::isRunning);
    assertThat(cluster.call("vision", "RunTask", run)).contains("--own");
    assertThat(cluster.call("admin", "cluster volume", "lab --team vision"))
        .contains("has data of family:vision-lab");
    ok("admin", "cluster volume", "lab --team vision --own");
    ok("vision", "RunTask", run);
  }
}
