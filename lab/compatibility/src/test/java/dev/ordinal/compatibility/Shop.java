package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Program;
import dev.ordinal.testbed.Tofu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The application of examples/shop on servers and two workers, with a client that keeps asking. */
final class Shop {

  /** The images get the programs of this machine. Redis acts by the name that it is called by. */
  private static final String IMAGES =
      """
      mkdir -p shared /run/shop; touch shared/.mounted; mount --bind shared /run/shop
      cp -L /usr/bin/redis-check-rdb /run/image/bin/redis-server
      cp -L /usr/bin/redis-cli /usr/bin/iperf3 /run/image/bin; mkdir /run/image/tmp
      ldd /run/image/bin/{redis-*,iperf3} | grep -o '/[^ ]*[.]so[^ ]*' | sort -u |
        xargs cp -L --parents -t /run/image
      tar -C /run/image -c . | docker import - redis:7
      docker tag redis:7 iperf
      cp -L "$(command -v traefik)" /run/image/bin
      tar -C /run/image -c . | docker import - traefik:v3.7
      """;

  /** A verb can miss its deadline on a busy machine. This is for those that are safe to repeat. */
  private static final String TWICE = "twice() { \"$@\" 2>/dev/null || \"$@\"; }; ";

  final Computer server;
  final List<Computer> workers;
  final Computer client;
  final List<Computer> servers = new ArrayList<>();
  private final Customers customers;
  private final String tofu;

  /** Follows the tutorial. */
  Shop(Lan lan, Path folder) throws Exception {
    this(lan, folder, Archive.home(), 1);
  }

  /** The same with the programs of an installation, and with this many servers. */
  Shop(Lan lan, Path folder, Path installation, int serverCount) throws Exception {
    LabScript.requireFolder("TOFU_PLUGINS", "ORDINAL_TERRAFORM");

    this.tofu =
        Tofu.variables(folder).entrySet().stream()
            .map(variable -> "%s='%s' ".formatted(variable.getKey(), variable.getValue()))
            .collect(Collectors.joining("", "", "'" + System.getenv("TOFU") + "'"));
    this.server = lan.add("s1");
    this.workers = List.of(lan.add("w1"), lan.add("w2"));
    this.client = lan.add("client");
    this.customers = new Customers(client, folder, "[12]", "\\d{1,6}");
    server.use(installation);
    servers.add(server);
    String invitation = server.run(MachinesIT.INIT);
    while (servers.size() < serverCount) {
      Computer next = lan.add("s" + (servers.size() + 1));
      next.use(installation);
      next.run(MachinesIT.command(invitation, "server") + MachinesIT.SMALL);
      servers.add(next);
    }
    String join = MachinesIT.command(invitation, "worker");
    for (Computer worker : workers) {
      worker.use(installation);
      prepare(worker);
      worker.run(
          join
              + " --"
              + Lan.IN_DOCKER
              + " --cpu 4096 --attribute ecs.availability-zone="
              + worker.address());
    }
    server.run(
        ("cp -r '%1$s/examples/shop' .; sed /^variable/d"
                + " '%1$s/lab/terraform/common.tf' >shop/source.tf")
            .formatted(Page.PROJECT));
    String page =
        Page.read(Page.PROJECT.resolve("examples/shop/README.md")).text().replace("/mnt/", "/run/");
    for (Tutorial.Step step : Tutorial.of(page).steps()) {
      if (step instanceof Tutorial.Type(String command, Transcript shown)) {
        String typed = command.startsWith("ordinal") ? "twice " + command : command;
        assertThat(shown.match(type(typed))).as(command).isPresent();
      }
    }
  }

  /** Gives a machine that was switched on its engine, images and file system. */
  static void prepare(Computer worker) throws Exception {
    for (String program : List.of("redis-cli", "iperf3")) {
      Program.require(program, "ORDINAL_PROGRAMS");
    }
    // With this option of the machine, Docker would forward no short name.
    worker.run(
        """
        echo options ndots:2 >/run/resolv.conf; echo nameserver 10.0.0.1 >>/run/resolv.conf
        [ ! -e /etc/resolv.conf ] || mount --bind /run/resolv.conf /etc/resolv.conf
        """);
    worker.startDockerWithFirewall();
    worker.run(ProgramsIT.programs() + IMAGES);
  }

  /** Runs a command as the reader of the tutorial. Nothing scales unless a test allows it. */
  String type(String command) throws Exception {
    return server.asAdmin(
        ("cd shop; export TF_CLI_ARGS=-no-color TF_VAR_max_tasks=2"
                + " TF_CLI_ARGS_init=-plugin-dir='%s'; tofu() { %s \"$@\"; }; %s")
            .formatted(System.getenv("TOFU_PLUGINS"), tofu, TWICE + command));
  }

  /** Returns the worker that has the database, or the other one. */
  Computer worker(boolean withDatabase) throws Exception {
    return workers.get(containers(workers.getFirst(), "db-1-db").isEmpty() == withDatabase ? 1 : 0);
  }

  /** Returns the IDs of the running containers whose names go on like this. */
  static List<String> containers(Computer worker, String name) throws Exception {
    return worker.run("docker ps -q --filter name=ecs-shop-" + name).lines().toList();
  }

  /** Lets the client ask these workers in turn, once they answer. */
  void askAt(List<Computer> fronts) throws Exception {
    customers.askAt(fronts.stream().map(Computer::address).toList());
  }

  void assertNoneFailed(String event) throws IOException {
    customers.assertNoneFailed(event);
  }

  void recover(String event) throws IOException {
    List<String> _ = customers.recover(event);
  }

  void setState(Computer worker, String state) throws Exception {
    type(
        ("aws ecs update-container-instances-state --query failures"
                + " --status %s --container-instances %s")
            .formatted(state, Files.readString(worker.file("agent/instance")).strip()));
  }
}
