package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.compatibility.Lan.Computer;
import dev.ordinal.node.registry.JoinToken;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Machines become a secure cluster with one command each. */
@Tag("machines")
@Tag("heavy")
class MachinesIT {
  static final String SMALL = " --replica memory=512m --timeout 5m";
  static final String INIT = "ordinal node init --address 10.0.0.1" + SMALL;
  private static final String AGENT = " --agent -- --processes";
  private static final String JOIN = "ordinal node join 10.0.0.1 --token %s -- --processes";

  @TempDir private Path folder;

  @Test
  void aWorkerJoinsOnlyWithAValidTokenAndLeavesAgain() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      Computer worker = lan.add("w1");
      String printed = server.run(INIT);
      JoinToken token = token(command(printed, "worker"));
      JoinToken revoked = token(command(printed, "server"));
      JoinToken expired = token(server.run("ordinal node token create --ttl 1s --quiet"));
      server.run("ordinal node token revoke " + revoked.id());

      String other = "x".repeat(43);
      assertThat(worker.run(1, JOIN.formatted(token.text().replace(token.pin(), other))))
          .contains("has another authority");
      assertThat(worker.run(1, JOIN.formatted(token.text().replace(token.secret(), other))))
          .contains("is wrong");
      assertThat(worker.run(1, JOIN.formatted(token.text() + " --server --agent")))
          .contains("makes no server");
      assertThat(worker.run(1, JOIN.formatted(revoked.text() + " --server --agent")))
          .contains("was revoked");
      await().until(() -> Instant.now().isAfter(expired.expiry()));
      assertThat(worker.run(1, JOIN.formatted(expired.text()))).contains("expired at");

      assertThat(worker.run(2, command(printed, "worker"))).contains("'-- --processes'");
      assertThat(worker.run(worker(printed))).contains("w1 is ready at 10.0.0.2");
      assertThat(printed).contains(token.text() + " -- --docker");
      assertThat(worker.run("ls w1/keys").lines())
          .containsExactly("agent.key", "ca.pem", "machine.key");
      assertThat(worker.run("ordinal node leave")).contains("removed the worker w1");
      assertThat(worker.file("keys")).doesNotExist();
    }
  }

  @Test
  @Tag("long")
  void aClusterOutlivesItsFirstMachineAndItsFirstCertificates() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer s2 = lan.add("s2");
      Computer s3 = lan.add("s3");
      Computer w1 = lan.add("w1");
      Computer w2 = lan.add("w2");
      String printed = s1.run(INIT + " --certificate-life 90s");
      // This worker is told only of the server that will be lost.
      w1.run(worker(printed));
      s2.run(command(printed, "server") + SMALL);
      s3.run(command(printed, "server") + SMALL);
      Instant firstCertificatesEnd = certificateEnd(s3);
      w2.run(worker(printed));
      startService(s1);
      awaitTasks(2, w1, w2);
      awaitVoters(s2, "s1", "s2", "s3");
      eventually(() -> assertThat(w1.file("servers.json")).content().contains(s3.address()));

      s1.switchOff();
      Computer s4 = lan.add("s4");
      joinAfterACut(
          s4, command(s2.run("ordinal node token create --role server"), "server") + SMALL);
      assertThat(s3.run("ordinal node remove s1")).contains("removed the server s1");
      awaitVoters(s4, "s2", "s3", "s4");

      eventually(() -> assertThat(Instant.now()).isAfter(firstCertificatesEnd));
      s2.asAdmin("aws ecs update-service --service web --desired-count 4 --query service.status");
      awaitTasks(4, w1, w2);
      assertThat(tasks(w1)).isPositive();
      w2.run("ordinal node leave");
      awaitTasks(4, w1);

      s1.switchOn();
      assertThat(s1.run("timeout 100 ordinal node run"))
          .contains("s1 was removed from its cluster");
      s1.run("ordinal node leave");
      assertThat(s1.file("keys")).doesNotExist();

      stayOffUntilAllCertificatesEnd(List.of(s2, s3, s4));
      s4.asAdmin("aws ecs update-service --service web --desired-count 5 --query service.status");
      awaitTasks(5, w1);
      s2.run("ordinal node leave");
      awaitVoters(s3, "s3", "s4");
    }
  }

  @Test
  @Tag("long")
  void credentialsGiveNoMoreThanTheirRoleAndEndWithIt() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer w1 = lan.add("w1");
      String printed = s1.run(INIT + AGENT + " --cpu 512");
      w1.run(worker(printed));
      assertThat(w1.run(worker(printed))).contains("runs already");
      assertThat(s1.run(1, "ordinal node leave")).contains("is the last server");

      String stored = s1.asAdmin("ordinal scan --prefix '' --json");
      assertThat(stored)
          .contains("ecs-nodes/worker/w1")
          .doesNotContain(token(command(printed, "server")).secret());
      assertThat(
              s1.run("cat s1/keys/*.key* w1/keys/*.key | grep -Eo '[A-Za-z0-9+/_-]{43,}'").lines())
          .isNotEmpty()
          .noneMatch(stored::contains);
      assertThat(s1.run("find s1/keys s1/admin s1/replica w1/keys -maxdepth 0 -perm /077"))
          .isEmpty();

      s1.run("ordinal node profile create ann --admin --out made; mv made 'her profile'");
      String ann = ". 'her profile/env'; ";
      eventually(() -> w1.run(ann + "aws ecs list-clusters; ordinal put a 1"));
      s1.run("ordinal node profile revoke ann");
      assertThat(w1.run(ann + "! ordinal get a")).contains("no right");
      eventually(() -> w1.run(ann + "! aws ecs list-clusters"));

      String asWorker = "curl -sS --cacert w1/keys/ca.pem ";
      String secret = w1.run("cut -d= -f2 w1/keys/agent.key");
      String request =
          "{\"caller\":{\"name\":\"w1\",\"secret\":\""
              + secret
              + "\"},\"name\":\"s1\",\"force\":true}";
      assertThat(w1.run(asWorker + "https://10.0.0.1:7501/v1/remove -d '" + request + "'"))
          .contains("only a server");

      startService(s1);
      awaitTasks(2, s1, w1);
      w1.switchOff();
      s1.run("ordinal node remove w1");
      awaitTasks(2, s1);
      eventually(() -> assertThat(s1.file("keys/access.keys")).content().doesNotContain(secret));
      w1.switchOn();
      assertThat(w1.run(1, worker(printed))).contains("was removed");

      w1.run("ordinal node leave; " + command(printed, "server") + SMALL);
      assertThat(s1.run(1, "ordinal node leave --timeout 5s")).contains("--force");
      s1.run("ordinal node leave --force");
      awaitVoters(w1, "w1");
    }
  }

  @Test
  @Tag("long")
  void aScriptNeedsNoPauseAfterAJoin() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer s2 = lan.add("s2");
      Computer s3 = lan.add("s3");
      Computer w1 = lan.add("w1");
      String printed = s1.run(INIT);
      String join = command(printed, "server") + SMALL;
      w1.run(worker(printed));

      s2.run(join);
      s1.run("ordinal node leave");
      assertThat(w1.file("servers.json")).content().contains(s2.address());

      s1.run(join.replace(s1.address(), s2.address()));
      s3.run(join);
      s2.switchOff();
      eventually(() -> s3.asAdmin("ordinal put a 1"));
    }
  }

  @Test
  @Tag("long")
  void lostServersThatReturnAfterARecoveryStopThemselves() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer s2 = lan.add("s2");
      Computer s3 = lan.add("s3");
      Computer w1 = lan.add("w1");
      String printed = s1.run(INIT + AGENT);
      String join = command(printed, "server") + SMALL;
      s2.run(join);
      s3.run(join);
      w1.run(worker(printed));
      String recover = advice("ordinal node recover");
      assertThat(s2.run(1, recover)).contains("needs no recovery");

      s1.switchOff();
      s3.run("ordinal node stop");
      assertThat(s2.run(1, recover)).contains("10.0.0.3 are up");
      s3.switchOff();
      assertThat(s2.run("ordinal node recover")).contains("where [1, 2, 3] voted");
      s2.run(recover);
      assertThat(s2.run("ordinal node list")).contains("w1").doesNotContain("s1", "s3");
      startService(s2);
      awaitTasks(2, w1);

      for (Computer lost : List.of(s1, s3)) {
        lost.switchOn();
        lost.run("ordinal node run >/dev/null 2>&1 &");
      }
      for (Computer lost : List.of(s1, s3)) {
        eventually(() -> assertThat(lost.run(1, "ordinal node status")).contains("was removed"));
        eventually(() -> lost.run("! pgrep -x java"));
      }
      for (Computer lost : List.of(s1, s3)) {
        lost.run("ordinal node leave --erase-only; " + join.replace(s1.address(), s2.address()));
      }
      awaitVoters(s1, "s1", "s2", "s3");
      assertThat(s3.asAdmin("ordinal cluster services")).contains("web");
    }
  }

  @Test
  @Tag("long")
  void aNodeOutlastsWhatPassesAndFailsForWhatNeedsAPerson() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer w1 = lan.add("w1");
      w1.run(worker(s1.run(INIT)));
      String status = advice("ordinal node status");
      String moment = s1.asAdmin("ordinal put a 1 | grep -o '[0-9,]*$'");
      s1.asAdmin("ordinal delete --prefix ecs-nodes/");
      eventually(() -> assertThat(w1.run(1, status)).contains("waiting", "does not list w1"));
      s1.asAdmin("MOMENT=%s; %s".formatted(moment, advice("ordinal revert")));
      eventually(() -> w1.run(status));

      String instance =
          "$(aws ecs list-container-instances --query containerInstanceArns --output text)";
      s1.asAdmin(
          "aws ecs update-container-instances-state --status DRAINING --container-instances "
              + instance);
      eventually(() -> assertThat(w1.run(status)).endsWith("draining"));
      s1.asAdmin("aws ecs deregister-container-instance --container-instance " + instance);
      eventually(() -> assertThat(w1.run(1, status)).contains("deregistered"));
      assertThat(w1.run("ordinal node stop; ordinal node start")).endsWith("ready");

      s1.run("ordinal node stop; ip address flush dev eth0");
      assertThat(s1.run(1, "ordinal node start")).contains("keeps trying", "node address");
      assertThat(s1.run(1, status)).contains("node address");
      eventually(() -> assertThat(w1.run(1, status)).contains("no server can answer"));
      s1.run("ip address add 10.0.0.1/24 dev eth0");
      eventually(() -> s1.run(status));
      eventually(() -> w1.run(status));

      s1.run(78, "ordinal node stop; echo typo=1 >>s1/replica.conf; ordinal node run");
      assertThat(s1.run(1, status)).contains("failed with exit code 2", "typo");
      w1.run(78, "ordinal node stop; echo typo=1 >>w1/node.conf; ordinal node run");
    }
  }

  @Test
  @Tag("long")
  void machinesGetNewAddressesAndServersStopInTurn() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer s2 = lan.add("s2");
      Computer s3 = lan.add("s3");
      Computer w1 = lan.add("w1");
      s1.run("printf '127.0.1.1 s1\\n10.0.0.1 api\\n' >hosts; mount --bind hosts /etc/hosts");
      assertThat(s1.run(1, "ordinal node init --address s1")).contains("loopback");
      String printed = s1.run(INIT + " --listen 0.0.0.0 --tls-name api");
      s1.asAdmin("AWS_ENDPOINT_URL=https://api:7500 aws ecs list-clusters");
      s2.run(command(printed, "server") + SMALL);
      s3.run(command(printed, "server") + SMALL);
      w1.run(worker(printed));

      String renumber = "ip address flush dev eth0; ip address add dev eth0 ";
      w1.run(renumber + "10.0.0.44/24");
      s2.run(renumber + "10.0.0.22/24; " + advice("ordinal node address"));
      eventually(() ->
          assertThat(s3.run("ordinal node list"))
              .contains("10.0.0.22", "10.0.0.44")
              .doesNotContain("not ready", "Upgrade"));
      eventually(() -> assertThat(w1.file("servers.json")).content().contains("10.0.0.22"));
      eventually(() ->
          assertThat(s3.asAdmin("aws ecs list-attributes --target-type container-instance"))
              .contains("10.0.0.44"));

      String prepare = "ordinal node prepare-stop";
      s1.run(prepare);
      assertThat(s3.run(1, prepare + " --timeout 1s")).contains("the restart of s1");
      s1.switchOff();
      eventually(
          () -> assertThat(s3.run(1, prepare + " --timeout 1s")).contains("the majority needs s3"));
      s3.asAdmin("ordinal put a 1");
    }
  }

  @Test
  @Tag("long")
  void everyKeyIsReplacedAndAWorkerThatMissedItComesBack() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer w1 = lan.add("w1");
      assertThat(s1.run(INIT + " --no-tokens" + AGENT)).doesNotContain("--token");
      w1.run(worker(s1.run("ordinal node token create --uses 1")));
      startService(s1);
      s1.run("cp -a s1/admin copy; ordinal node profile create ann --admin --out old");
      s1.run(advice("ordinal node profile revoke"));
      assertThat(w1.run(". copy/env; ! ordinal get a")).contains("no right");

      String use = "/env; aws ecs list-clusters; ordinal put a 1";
      assertThat(s1.run(1, advice("ordinal node rotate"))).contains("stop working: ann");
      w1.run(". old" + use);
      s1.run("ordinal node profile create ann --out new");
      eventually(() -> w1.run(". new" + use));
      w1.run("ordinal node stop");
      assertThat(s1.run("ordinal node rotate --force")).contains("an earlier rotation is finished");
      w1.run(". new" + use);
      w1.run(". old/env; ! ordinal get a");
      w1.run("ordinal node start; ordinal node stop");

      assertThat(s1.run("ordinal node rotate --force"))
          .contains("waiting for w1", "reconnect': w1");
      assertThat(s1.run("ordinal node profile list")).contains("outdated");
      w1.run(3, "ordinal node reconnect 10.0.0.1");
      w1.run(
          "ordinal node reconnect 10.0.0.1 --token " + s1.run("ordinal node token create --quiet"));
      w1.run("ordinal node start");
      awaitTasks(2, s1, w1);
    }
  }

  @Test
  @Tag("long")
  void aRotationKeepsProcessesAndLocksOutACopyOfAServersKeys() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer w1 = lan.add("w1");
      w1.run(worker(s1.run(INIT + AGENT)));
      startService(s1);
      awaitTasks(2, s1, w1);
      String list = "pgrep -fx 'sleep 3600'";
      List<String> before = List.of(s1.run(list), w1.run(list));
      String fetchKeys =
          """
          curl -sS --cacert s1/keys/ca.pem https://10.0.0.1:7501/v1/credentials \\
            -d '{"name": "s1", "machineKey": "%s", "agentSecret": "%s"}'
          """
              .formatted(
                  s1.run("cat s1/keys/machine.key"), s1.run("cut -d= -f2 s1/keys/agent.key"));
      assertThat(s1.run(fetchKeys)).contains("clusterKey");
      s1.asAdmin("ordinal put ecs-secrets/damaged text");

      assertThat(s1.run("ordinal node rotate"))
          .contains("cannot be decrypted: damaged", "the keys are replaced");

      assertThat(s1.run(fetchKeys)).contains("are outdated");
      assertThat(List.of(s1.run(list), w1.run(list))).isEqualTo(before);
      // The service replaces this task only if the agent can report its end.
      w1.run("kill -9 " + before.getLast());
      awaitTasks(2, s1, w1);
    }
  }

  @Test
  @Tag("long")
  void aRestoreReachesAnEarlierMomentAndARefusedRotationKeepsTheTokens() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer fresh = lan.add("fresh");
      JoinToken token = token(command(s1.run(INIT), "worker"));
      String saved = " saved --passphrase-file passphrase";
      s1.run(
          "echo a passphrase of some length >passphrase; ordinal node backup set --keep 90d"
              + saved);
      assertThat(s1.run("ordinal node backup set saved")).contains("keep 90d");
      s1.run("ordinal node backup verify --passphrase-file passphrase");
      String moment = s1.asAdmin("ordinal put a early | grep -o '[0-9,]*$'");
      s1.asAdmin("ordinal put a late");
      awaitBackup(s1);
      s1.switchOff();

      fresh.run(
          "ordinal node init --address 10.0.0.2 --to " + moment + SMALL + " --restore" + saved);
      assertThat(fresh.asAdmin("ordinal get a")).contains("early");

      fresh.run("mv saved moved");
      assertThat(fresh.run(1, "ordinal node rotate")).contains("cannot use the backup");
      assertThat(fresh.run("ordinal node token list")).contains(token.id());
      fresh.run("ordinal node backup off; ordinal node rotate");
      assertThat(fresh.run("ordinal node token list")).doesNotContain(token.id());
    }
  }

  @Test
  @Tag("long")
  void theBackupOutlivesItsServerAndRebuildsTheClusterElsewhere() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer s1 = lan.add("s1");
      Computer s2 = lan.add("s2");
      Computer w1 = lan.add("w1");
      Computer fresh = lan.add("fresh");
      String printed = s1.run(INIT + AGENT + " --memory 8");
      w1.run(worker(printed));
      startService(s1);
      s1.run(
          "echo a passphrase of some length >passphrase; DEST=saved; "
              + advice("ordinal node backup set"));
      s2.run(command(printed, "server") + SMALL);
      String signal = "kill -%s $(cat s1/run/programs.pid)";
      s1.run(signal.formatted("STOP"));
      eventually(() -> assertThat(s2.run("ordinal node status")).contains("by s2"));
      s1.run(signal.formatted("CONT"));
      awaitTasks(2, w1);
      String tasks = w1.run("pgrep -fx 'sleep 3600'");
      s2.asAdmin("ordinal put late kept");
      awaitBackup(s2);

      String restore = "DEST=saved; " + advice("ordinal node init") + " --name s1" + SMALL + AGENT;
      assertThat(fresh.run(1, restore)).contains("still runs", "10.0.0.1:7501 ends at slot");
      s1.switchOff();
      s2.switchOff();
      fresh.run(restore);
      w1.run(advice("ordinal node reconnect"));
      assertThat(fresh.asAdmin("ordinal get late")).contains("kept");
      assertThat(fresh.run(restore)).contains("keeps its data");
      eventually(() ->
          assertThat(fresh.run("ordinal node list"))
              .contains("w1")
              .doesNotContain("s2", "disconnected"));
      assertThat(w1.run("pgrep -fx 'sleep 3600'")).isEqualTo(tasks);
      s1.switchOn();
      assertThat(s1.run("timeout 200 ordinal node run")).contains("recovered at 10.0.0.4");
      assertThat(fresh.run("ordinal node backup off; ordinal node status"))
          .doesNotContain("backup:");
    }
  }

  private static void awaitBackup(Computer server) {
    Instant written = Instant.now();
    eventually(() ->
        assertThat(
                JsonMapper.shared().readTree(server.file("backup.json")).path("reached").asString())
            .isGreaterThan(written.toString()));
  }

  /** The command with this {@code start} on the page "Recover from failures". */
  private static String advice(String start) {
    return Page.read(Page.PROJECT.resolve("docs/operate/emergencies.md")).blocks().stream()
        .flatMap(block -> block.text().lines())
        .filter(line -> line.startsWith(start))
        .findAny()
        .orElseThrow();
  }

  /** The command that {@code printed} gives for a machine in this role, without Docker. */
  static String command(String printed, String role) {
    return printed
        .lines()
        .filter(line -> line.contains("--token " + role))
        .findAny()
        .orElseThrow()
        .replace(" -- --docker", "");
  }

  private static String worker(String printed) {
    return command(printed, "worker") + " -- --processes";
  }

  private static JoinToken token(String command) {
    return JoinToken.parse(command.substring(command.lastIndexOf(' ') + 1));
  }

  private static void startService(Computer server) throws Exception {
    server.asAdmin(
        """
        echo 3600 | ordinal cluster secret put time
        aws ecs register-task-definition --family web --query taskDefinition.revision \\
          --container-definitions '[{"name": "web", "image": "any", "memory": 16,
            "command": ["sh", "-c", "exec sleep $TIME"],
            "secrets": [{"name": "TIME", "valueFrom": "time"}]}]'
        aws ecs create-service --service-name web --task-definition web --desired-count 2 \\
          --placement-strategy type=spread,field=instanceId --query service.status
        """);
  }

  /** Kills a join when the cluster has accepted it, and repeats it. */
  private static void joinAfterACut(Computer server, String join) throws Exception {
    server.run(
        join
            + " & until [ -f \"$ORDINAL_NODE_DIR/keys/ca.key\" ]; do kill -0 $!;"
            + " sleep 0.05; done; kill -9 $!; wait");
    server.run(join);
  }

  private static void stayOffUntilAllCertificatesEnd(List<Computer> servers) throws Exception {
    for (Computer each : servers) {
      each.switchOff();
    }
    eventually(
        () -> assertThat(servers).allMatch(each -> Instant.now().isAfter(certificateEnd(each))));
    for (Computer each : servers) {
      each.switchOn();
      each.run("ordinal node run >/dev/null 2>&1 &");
    }
    for (Computer each : servers) {
      each.run("ordinal node start");
    }
  }

  private static Instant certificateEnd(Computer server) {
    return Pem.read(server.file("keys/server.pem"))
        .certificates()
        .getFirst()
        .getNotAfter()
        .toInstant();
  }

  private static int tasks(Computer machine) throws Exception {
    return Integer.parseInt(machine.run("pgrep -cfx 'sleep 3600' || true"));
  }

  private static void awaitTasks(int count, Computer... machines) {
    eventually(() -> {
      int running = 0;
      for (Computer each : machines) {
        running += tasks(each);
      }
      assertThat(running).isEqualTo(count);
    });
  }

  private static void awaitVoters(Computer asked, String... names) {
    eventually(() ->
        assertThat(
                asked
                    .run("ordinal node list")
                    .lines()
                    .filter(line -> line.matches(".* (voter|leader) .*"))
                    .map(line -> line.substring(0, line.indexOf(' '))))
            .containsExactly(names));
  }

  static void eventually(ThrowingRunnable claim) {
    await()
        .atMost(Duration.ofMinutes(2))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(3))
        .untilAsserted(claim);
  }
}
