package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application of several services runs on Docker workers that have Docker's firewall rules. */
@Tag("application")
class ApplicationIT {

  @TempDir private Path folder;

  @Test
  @Tag("heavy") // Its verbs can miss their deadlines under load.
  void noRequestFailsDuringADeploymentOrTheLossOfTheServer() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Shop shop = new Shop(lan, folder);
      shop.askAt(shop.workers);

      shop.type("tofu apply -auto-approve -refresh=false -var release=2");
      assertOutsidersAreKeptOut(shop);
      for (Computer worker : shop.workers) {
        eventually(() -> assertThat(Shop.containers(worker, "'(web|api)-1'")).isEmpty());
        assertThat(Shop.containers(worker, "web-2-web")).hasSize(1);
      }
      shop.assertNoneFailed("a deployment");

      shop.server.switchOff();
      shop.assertNoneFailed("the loss of the server");
    }
  }

  private static void assertOutsidersAreKeptOut(Shop shop) throws Exception {
    Computer host = shop.worker(true);
    String address =
        host.run(
            "docker exec %s hostname -i".formatted(Shop.containers(host, "db-1-db").getFirst()));
    String ping = "timeout %d redis-cli -h %s ping";
    assertThat(shop.worker(false).run(ping.formatted(60, address))).isEqualTo("PONG");

    // Docker 28 does not filter for this network, so the agent's table must do it alone.
    host.run("iptables -I FORWARD -i eth0 -j ACCEPT");
    shop.client.run("ip route add %s via %s".formatted(address, host.address()));
    shop.client.run(124, ping.formatted(3, address));
    host.run("iptables -D FORWARD -i eth0 -j ACCEPT");
  }

  @Test
  @Tag("long")
  void itSurvivesADrainAndRecoversFromEachFault() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Shop shop = new Shop(lan, folder);
      shop.type("tofu plan -detailed-exitcode");
      Computer first = shop.worker(false);
      Computer second = shop.worker(true);
      shop.askAt(List.of(first));

      shop.setState(second, "DRAINING");
      eventually(() -> assertThat(Shop.containers(second, "")).isEmpty());
      shop.assertNoneFailed("a drain of the database's worker");
      second.run("docker network prune -f");
      shop.setState(second, "ACTIVE");
      awaitOneWebOnEach(shop);
      shop.assertNoneFailed("the rebalancing");

      shop.askAt(List.of(second));
      breakPaths(shop, first, second);
      shop.server.switchOff();
      second.run("ordinal node stop; setsid -f ordinal node run &>/dev/null");
      shop.recover("a restart of an agent without a server");
      shop.server.switchOn();
      shop.server.run("ordinal node start");

      first.switchOff();
      shop.recover("a power cut");
      first.switchOn();
      Shop.prepare(first);
      first.run("ordinal node start");
      awaitOneWebOnEach(shop);
      shop.askAt(shop.workers);
      shop.assertNoneFailed("the return of the worker");
    }
  }

  @Test
  @Tag("long")
  void theAgentRepairsItsMachineAndLeavesNothingBehind() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Shop shop = new Shop(lan, folder);
      Computer first = shop.worker(false);
      Computer second = shop.worker(true);
      shop.askAt(List.of(first));
      second.run(
          "ip address flush dev eth0; ip address add 10.0.0.77/24 dev"
              + " eth0; ordinal node address 10.0.0.77");
      shop.recover("a new address");
      second.run("nft flush ruleset; iptables -P FORWARD DROP; ip link delete ordinal-vx");
      shop.recover("a flushed firewall");

      shop.type("tofu destroy -auto-approve");
      first.run("ordinal node leave");
      assertThat(first.run("ip link; ip route show table all; nft list ruleset"))
          .doesNotContain("ordinal", "10.200.");
    }
  }

  @Test
  @Tag("long")
  @Tag("alone") // Its tasks must get the processor time that the load asks for.
  void itGrowsUnderLoadAndShrinksAfterwards() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Shop shop = new Shop(lan, folder);
      shop.askAt(shop.workers);

      shop.type("echo max_tasks=4 >terraform.tfvars; tofu apply -auto-approve");
      shop.client.run(
          """
          touch loading refused
          for at in $(cat fronts fronts fronts); do
            for i in $(seq 1000); do
              [ -e loading ] || break
              curl -s -m 120 -w '%{http_code}\\n' -o /dev/null "$at/?[1-100]" | grep -v 200 || true
            done >>refused 2>&1 &
          done
          """);
      awaitApiTasks(shop, count -> count > 2);
      shop.assertNoneFailed("the growth");
      shop.type("tofu plan -detailed-exitcode");
      shop.client.run("rm loading");
      awaitApiTasks(shop, count -> count == 2);

      shop.assertNoneFailed("the shrinking");
      assertThat(shop.client.run("cat refused")).isEmpty();
      String events = shop.type("aws ecs describe-services --services web api | grep 'has scaled'");
      System.out.println(events);
      assertThat(events).contains("from 2 to", "to 2 tasks", "policy cpu aims at 75 %");
      shop.type("tofu plan -detailed-exitcode && tofu destroy -auto-approve");
    }
  }

  private static void awaitApiTasks(Shop shop, Predicate<Integer> count) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(15))
        .pollInterval(Duration.ofSeconds(5))
        .until(
            () ->
                Shop.containers(shop.workers.getFirst(), "api-1-api").size()
                    + Shop.containers(shop.workers.getLast(), "api-1-api").size(),
            count);
  }

  private static void breakPaths(Shop shop, Computer to, Computer from) throws Exception {
    Map<String, String> causes =
        new TreeMap<>(
            Map.of(
                "input priority 0; udp dport 7789", "a firewall drops UDP port 7789",
                "input priority 0; udp dport 7789 meta length > 1400", "a smaller MTU",
                "forward priority 0; iifname ordinal-vx", "drops forwarded packets"));
    for (Map.Entry<String, String> each : causes.entrySet()) {
      to.run(
          "nft 'add table ip fault; add chain ip fault c { type filter hook %s drop; }'"
              .formatted(each.getKey()));
      eventually(() ->
          assertThat(shop.type("ordinal cluster why db"))
              .containsPattern(
                  "%s.* to .*%s.* is broken: .*%s"
                      .formatted(from.address(), to.address(), each.getValue())));
      to.run("nft delete table ip fault");
    }
    eventually(() -> assertThat(shop.type("ordinal cluster why db")).doesNotContain("broken"));
    shop.recover("broken paths");
  }

  private static void awaitOneWebOnEach(Shop shop) {
    for (Computer worker : shop.workers) {
      eventually(() -> assertThat(Shop.containers(worker, "web-1-web")).hasSize(1));
    }
  }

  /** The two take turns, and the median of the ratios counts, so other load affects both alike. */
  @Test
  @Tag("long")
  @Tag("alone")
  void tasksReachNineTenthsOfTheThroughputOfAPlainTunnel() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      String join = MachinesIT.command(server.run(MachinesIT.INIT), "worker");
      List<Computer> workers = List.of(lan.add("w1"), lan.add("w2"));
      for (Computer worker : workers) {
        Shop.prepare(worker);
        worker.run(join + " --" + Lan.IN_DOCKER);
      }
      List<Computer> plain = List.of(lan.add("p1"), lan.add("p2"));
      for (Computer machine : plain) {
        Shop.prepare(machine);
        machine.run(tunnelByHand(4 + plain.indexOf(machine), 5 - plain.indexOf(machine)));
      }
      server.asAdmin(
          """
          aws ecs register-task-definition --family shop-iperf --network-mode awsvpc \\
            --container-definitions '[{"name": "c", "image": "iperf", "memory": 256, "cpu": 1024,
              "command": ["iperf3", "-s"]}]'
          aws ecs create-service --service-name iperf --task-definition shop-iperf --desired-count 2
          """);
      List<String> tasks = new ArrayList<>();
      for (Computer worker : workers) {
        eventually(() -> assertThat(Shop.containers(worker, "iperf-1-c")).hasSize(1));
        tasks.addAll(Shop.containers(worker, "iperf-1-c"));
      }
      String address =
          workers.getLast().run("docker exec %s hostname -i".formatted(tasks.getLast()));

      List<Double> ratios = new ArrayList<>();
      for (int round = 0; round < 15; round++) {
        ratios.add(
            megabits(workers.getFirst(), tasks.getFirst(), address)
                / megabits(plain.getFirst(), "plain", "10.99.5.2"));
      }
      Collections.sort(ratios);
      System.out.println("RESULT throughput against a plain tunnel: " + ratios);
      assertThat(ratios.get(ratios.size() / 2)).isGreaterThan(0.9);
    }
  }

  /** Returns the commands for a tunnel and a Docker network on a machine without an agent. */
  private static String tunnelByHand(int own, int peer) {
    return """
    ip link add plain type vxlan id 9 dstport 4789 remote 10.0.0.%2$d dev eth0
    ip address add 10.99.0.%1$d/24 dev plain; ip link set plain up
    ip route add 10.99.%2$d.0/24 via 10.99.0.%2$d
    docker network create --subnet 10.99.%1$d.0/24 -o com.docker.network.driver.mtu=1450 \\
      -o com.docker.network.bridge.enable_ip_masquerade=false plain
    iptables -I DOCKER-USER -i plain -j ACCEPT
    docker run -d --name plain --cpu-shares 1024 --network plain iperf iperf3 -s
    """
        .formatted(own, peer);
  }

  private static double megabits(Computer worker, String container, String address)
      throws Exception {
    return Double.parseDouble(
        worker.run(
            "docker exec %s iperf3 -c %s -t 2 -f m | awk '/receiver/ { print $7 }'"
                .formatted(container, address)));
  }

  @Test
  @Tag("long")
  void onCloudUpEachModeReachesTheAliasesOfAllModesAndTheNetworkCanBeTurnedOff() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer laptop = lan.add("laptop");
      laptop.startDockerWithFirewall();
      laptop.run(
          "ordinal cloud up%s >cloud.log 2>&1 & echo $! >cloud.pid".formatted(Lan.IN_DOCKER));
      eventually(() -> laptop.run("grep ready: cloud.log"));
      String aws =
          "export AWS_ENDPOINT_URL=http://127.0.0.1:7500 AWS_DEFAULT_REGION=us-east-1"
              + " AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any; ";
      laptop.run(
          aws
              + """
              aws servicediscovery create-http-namespace --name modes
              for m in awsvpc bridge host; do
                aws ecs register-task-definition --family shop-$m --network-mode $m \\
                  --container-definitions '[{"name": "c", "image": "busybox", "memory": 32,
                    "stopTimeout": 2, "portMappings": [{"name": "p", "containerPort": 8080}],
                    "command": ["sh", "-c", "echo '$m' >index.html; httpd -f -p 8080"]}]'
                aws ecs create-service --service-name $m --task-definition shop-$m \\
                  --desired-count 1 --service-connect-configuration \\
                  '{"enabled": true, "namespace": "modes", "services":
                    [{"portName": "p", "clientAliases": [{"dnsName": "'$m'", "port": 80}]}]}'
              done >/dev/null
              """);

      for (String mode : List.of("awsvpc", "bridge", "host")) {
        String ask =
            ("docker exec $(docker ps -q --filter name=shop-%s-1-c) timeout"
                    + " 20 wget -qO- awsvpc bridge host")
                .formatted(mode);
        eventually(() -> assertThat(laptop.run(ask)).isEqualTo("awsvpc\nbridge\nhost"));
      }

      laptop.run(
          aws
              + "for m in awsvpc bridge host; do aws ecs delete-service"
              + " --force --service $m; done >/dev/null");
      laptop.run("ordinal cluster network off --addresses 127.0.0.1:7411");
      eventually(
          () -> assertThat(laptop.run("ip link; nft list ruleset")).doesNotContain("ordinal"));
      assertItsEndRemovesTheNetwork(laptop);
    }
  }

  private static void assertItsEndRemovesTheNetwork(Computer laptop) throws Exception {
    laptop.run("ordinal cluster network on --addresses 127.0.0.1:7411");
    eventually(() -> assertThat(laptop.run("ip link")).contains("ordinal-br"));
    laptop.run("kill $(cat cloud.pid)");
    eventually(() -> assertThat(laptop.run("ip link; nft list ruleset")).doesNotContain("ordinal"));
  }
}
