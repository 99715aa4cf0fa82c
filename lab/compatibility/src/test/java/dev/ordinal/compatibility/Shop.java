package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import dev.ordinal.testbed.Program;
import dev.ordinal.testbed.Tofu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * The application of examples/shop on a server and two workers, with a client that keeps asking.
 */
final class Shop {
  private static final Pattern ANSWER = Pattern.compile("web \\d, api \\d, visit (\\d+)");
  private static final String FAILED = "failed";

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

  final Computer server;
  final List<Computer> workers;
  final Computer client;
  private final Path answers;
  private final String tofu;
  private int checked;
  private long visits;

  /** Follows the tutorial. */
  Shop(Lan lan, Path folder) throws Exception {
    LabScript.requireFolder("TOFU_PLUGINS", "ORDINAL_TERRAFORM");

    this.tofu =
        Tofu.variables(folder).entrySet().stream()
            .map(variable -> "%s='%s' ".formatted(variable.getKey(), variable.getValue()))
            .collect(Collectors.joining("", "", "'" + System.getenv("TOFU") + "'"));
    this.server = lan.add("s1");
    this.workers = List.of(lan.add("w1"), lan.add("w2"));
    this.client = lan.add("client");
    this.answers = Files.createFile(folder.resolve("answers"));
    String join = MachinesIT.command(server.run(MachinesIT.INIT), "worker");
    for (Computer worker : workers) {
      prepare(worker);
      worker.run(
          join + " --" + Lan.IN_DOCKER + " --attribute ecs.availability-zone=" + worker.address());
    }
    server.run(
        ("cp -r '%1$s/examples/shop' .; sed /^variable/d"
                + " '%1$s/lab/terraform/common.tf' >shop/source.tf")
            .formatted(Page.PROJECT));
    String page =
        Page.read(Page.PROJECT.resolve("docs/containers/application.md"))
            .text()
            .replace("/mnt/", "/run/");
    for (Tutorial.Step step : Tutorial.of(page).steps()) {
      if (step instanceof Tutorial.Type(String command, Transcript shown)) {
        // A verb can miss its deadline on a busy machine, and these are safe to repeat.
        String typed =
            command.startsWith("ordinal") ? "%1$s 2>/dev/null || %1$s".formatted(command) : command;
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
            .formatted(System.getenv("TOFU_PLUGINS"), tofu, command));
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
    for (Computer front : fronts) {
      eventually(() -> client.run("curl -fsS -m 20 " + front.address()));
    }
    client.run(
        """
        echo %2$s >fronts.new; mv fronts.new fronts
        mkdir asking 2>/dev/null || exit 0
        for i in $(seq 20000); do
          sleep 0.2
          for at in $(cat fronts); do
            curl -fs -m 120 $at | grep . || echo "%1$s at $at, $(date +%%T)"
          done
        done >>answers 2>/dev/null &
        """
            .formatted(
                FAILED, fronts.stream().map(Computer::address).collect(Collectors.joining(" "))));
  }

  /** Waits for twenty more answers, and checks that no request has failed since the last check. */
  void assertNoneFailed(String event) throws IOException {
    assertThat(recover(event)).as("failures during " + event).isEmpty();
  }

  /**
   * Waits for twenty more answers in a row, and returns the failures since the last check. Each
   * answer must have passed all three services, and no visit may be forgotten.
   */
  List<String> recover(String event) throws IOException {
    int wanted = Files.readAllLines(answers).size() + 20;
    List<String> all =
        Awaitility.await(event)
            .atMost(Duration.ofMinutes(6))
            .pollInterval(Duration.ofSeconds(1))
            .until(
                () -> Files.readAllLines(answers),
                lines ->
                    lines.size() >= wanted
                        && lines.reversed().stream()
                            .limit(20)
                            .noneMatch(line -> line.startsWith(FAILED)));
    List<String> failures = new ArrayList<>();
    for (String line : all.subList(checked, all.size())) {
      Matcher answer = ANSWER.matcher(line);
      if (answer.matches()) {
        assertThat(Long.parseLong(answer.group(1))).isGreaterThan(visits);
        visits = Long.parseLong(answer.group(1));
      } else {
        assertThat(line).as("the answer of a wrong service").startsWith(FAILED);
        failures.add(line);
      }
    }
    System.out.printf(
        "RESULT %s: %d of %d requests failed%n", event, failures.size(), all.size() - checked);
    checked = all.size();
    return failures;
  }
}
