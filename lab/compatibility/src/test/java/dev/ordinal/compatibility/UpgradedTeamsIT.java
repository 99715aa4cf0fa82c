package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.compatibility.Lan.Computer;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.testbed.Archive;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A cluster of 0.6.0 is upgraded under load. Then two teams run the shop in it. */
@Tag("application")
@Tag("long")
@Tag("alone") // Five nodes and three shops need the whole machine.
class UpgradedTeamsIT {
  /** The MiB of all tasks of a team's shop. */
  private static final int CEILING = 768;

  /** The release 0.6.0, the last one before teams had their own names and volumes. */
  private static final Release OLD = Release.named("d8edac7b");

  private static final List<Team> TEAMS = List.of(new Team("vision", 3), new Team("speech", 5));

  @TempDir private Path folder;

  /** Its number is its first release, and the millions of its visits. So answers tell the team. */
  private record Team(String name, int number) {
    String types(Shop shop, String command) throws Exception {
      return shop.type(
          "cd ../%1$s; . profile/env; export TF_VAR_team=%1$s; %2$s".formatted(name, command));
    }
  }

  @Test
  void noRequestFailsOrReachesTheOtherTeam() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Shop shop = new Shop(lan, folder, installOldRelease(), 3);
      // The first team has a profile of the old release.
      addTeam(shop, TEAMS.getFirst());
      shop.askAt(shop.workers);
      shop.type(
          "twice ordinal batch submit steady --image busybox"
              + " --count 16 --cpu 2500 -- sleep 20");
      upgradeServers(shop);
      upgradeWorkers(shop);
      shop.type("twice ordinal batch wait steady && tofu plan -detailed-exitcode");

      addTeam(shop, TEAMS.getLast());
      for (Team team : TEAMS) {
        team.types(shop, "tofu apply -auto-approve -var release=" + team.number());
      }
      List<Customers> customers = new ArrayList<>();
      for (Team team : TEAMS) {
        customers.add(migrate(shop, team));
        deployAtCeiling(shop, team);
      }
      for (Team team : TEAMS) {
        awaitDeployment(shop, team);
      }
      for (Customers each : customers) {
        each.assertNoneFailed("a deployment at the ceiling");
      }
      // The database still runs, so this needs force_destroy.
      TEAMS
          .getFirst()
          .types(
              shop,
              "tofu apply -auto-approve -var release=4 -replace=aws_service_discovery_service.db");
      shop.assertNoneFailed("the work of the teams");
    }
  }

  /** Its agent calls Docker through a transport that today's archive no longer has. */
  private Path installOldRelease() throws Exception {
    Path home = OLD.install(folder.resolve("released"), Archive.home());
    Path transport =
        Stream.of(OLD.classPath().split(File.pathSeparator))
            .map(Path::of)
            .filter(jar -> jar.toString().contains("docker-java-transport-zerodep"))
            .findFirst()
            .orElseThrow();
    Files.copy(transport, home.resolve("lib").resolve(transport.getFileName()));
    return home;
  }

  private static void addTeam(Shop shop, Team team) throws Exception {
    shop.type(
        """
        mkdir ../%1$s ../shared/%1$s; touch ../shared/%1$s/.mounted
        cp -a *.tf *.sh .terraform .terraform.lock.hcl ../%1$s
        sed -i '/^  name = "db"/a force_destroy = true' ../%1$s/db.tf
        ordinal node profile create %1$s-ci --team %1$s --out ../%1$s/profile
        twice ordinal cluster file-system %1$s-shop --path /run/shop/%1$s
        """
            .formatted(team.name()));
  }

  private static void upgrade(Computer machine) throws Exception {
    machine.use(Archive.home());
    machine.run("ordinal node prepare-stop; ordinal node stop; ordinal node start");
  }

  private static void upgradeServers(Shop shop) throws Exception {
    upgrade(shop.server);
    assertThat(shop.type("twice ordinal cluster versions"))
        .doesNotContain("feature level " + ClusterLevel.OWN.number())
        .contains("s1", "s2", "s3");
    for (Computer server : shop.servers.subList(1, 3)) {
      upgrade(server);
    }
    assertThat(shop.type("twice ordinal cluster versions"))
        .contains("feature level " + ClusterLevel.OWN.number());
    shop.assertNoneFailed("the upgrade of the servers");
  }

  /** The manual asks for a drain, because the shop calls a name of Cloud Map. */
  private static void upgradeWorkers(Shop shop) throws Exception {
    for (Computer worker : List.of(shop.worker(false), shop.worker(true))) {
      shop.askAt(shop.workers.stream().filter(other -> !other.equals(worker)).toList());
      shop.setState(worker, "DRAINING");
      eventually(() -> assertThat(Shop.containers(worker, "")).isEmpty());
      upgrade(worker);
      shop.setState(worker, "ACTIVE");
    }
    shop.assertNoneFailed("the upgrade of the workers");
  }

  /** All three shops have the names api and db, and the first has them as bare names. */
  private Customers migrate(Shop shop, Team team) throws Exception {
    eventually(() -> assertThat(fronts(shop, team)).hasSize(2));
    List<String> fronts = fronts(shop, team);
    eventually(() -> shop.client.run("curl -fsS -m 20 " + fronts.getFirst()));
    team.types(
        shop,
        """
        twice ordinal batch submit %1$s-migration --image redis:7 -- sh -c \\
          'wget -qO- api | grep "api %2$s" && redis-cli -h db incrby visits %2$s000000'
        twice ordinal batch wait
        """
            .formatted(team.name(), team.number()));
    Customers customers =
        new Customers(
            shop.client,
            folder.resolve(team.name()),
            "[%s%s]".formatted(team.number(), team.number() + 1),
            team.number() + "\\d{6}");
    customers.askAt(fronts);
    return customers;
  }

  private static List<String> fronts(Shop shop, Team team) throws Exception {
    List<String> all = new ArrayList<>();
    for (Computer worker : shop.workers) {
      String ports =
          worker.run(
              "docker ps --format {{.Ports}} -f name=%s-shop-traefik".formatted(team.name()));
      ports
          .lines()
          .forEach(line -> all.add(worker.address() + line.replaceFirst(".*?(:\\d+)->.*", "$1")));
    }
    return all;
  }

  private static void deployAtCeiling(Shop shop, Team team) throws Exception {
    String quota =
        shop.type(
            "twice ordinal cluster quota %s --ceiling memory=%s --json"
                .formatted(team.name(), CEILING));
    assertThat(JsonMapper.shared().readTree(quota).at("/used/memory").asInt()).isEqualTo(CEILING);
    team.types(shop, "tofu apply -auto-approve -var release=" + (team.number() + 1));
  }

  private static void awaitDeployment(Shop shop, Team team) {
    String states =
        "aws ecs describe-services --services %1$s-web %1$s-api --output text"
                .formatted(team.name())
            + " --query services[].deployments[].rolloutState";
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(10))
        .untilAsserted(
            () -> assertThat(team.types(shop, states)).isEqualTo("COMPLETED\tCOMPLETED"));
  }
}
