package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Machines with the built archive, on a bridge that leads nowhere else. Each has its own namespaces
 * for network, processes and host name. They end with this JVM at the latest.
 *
 * <p>A test with nodes needs the tag {@code heavy}. Each node runs in its own session, and Linux
 * divides the processors by session, so nodes slow down the commands of all tests beside them.
 */
final class Lan implements AutoCloseable {
  /** The options of an agent after {@link Computer#startDocker}. */
  static final String IN_DOCKER = " --docker --image-pull never";

  /** Older versions of the AWS CLI do not read the variable. */
  private static final String PRELUDE =
      "cd; aws() { command aws --endpoint-url \"$AWS_ENDPOINT_URL\" \"$@\"; }; ";

  /** Where each machine sees the folder of its node. */
  private static final String MOUNTED_AT = "/run/ordinal-node";

  private final Path folder;
  private final Process bridge;
  private final List<Computer> computers = new ArrayList<>();

  Lan(Path folder) throws IOException, InterruptedException {
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_NAMESPACES"))
            || new ProcessBuilder("sh", "-c", "unshare --net ip link add name lan type bridge")
                    .start()
                    .waitFor()
                == 0,
        "skipped: network namespaces need root and ip");
    this.folder = folder;

    this.bridge = hold("--net", "ip link add name lan type bridge; ip link set lan up");
  }

  /** Runs {@code setup} in new namespaces, which last until the process's input is closed. */
  private static Process hold(String namespaces, String setup) throws IOException {
    Process holder =
        new ProcessBuilder(
                "sh",
                "-c",
                "exec unshare " + namespaces + " bash -ec \"$0; echo up; cat; true\"",
                setup)
            .redirectErrorStream(true)
            .start();
    assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("up");
    return holder;
  }

  /** Switches a new machine on. The first has the address 10.0.0.1, and so on. */
  Computer add(String name) throws IOException, InterruptedException {
    Computer computer = new Computer(name, computers.size() + 1);
    computers.add(computer);
    computer.switchOn();
    return computer;
  }

  private void atBridge(String script) throws IOException, InterruptedException {
    Program.run(
        0,
        new ProcessBuilder("nsenter", "--net", "--target=" + bridge.pid(), "sh", "-ec", script)
            .redirectErrorStream(true));
  }

  @Override
  public void close() throws IOException {
    for (Computer each : computers) {
      each.end();
      each.printLogs();
    }
    bridge.getOutputStream().close();
  }

  /** One machine. */
  final class Computer {
    private final String name;
    private final int number;
    private Optional<Process> holder = Optional.empty();
    private Path home = Archive.home();

    private Computer(String name, int number) {
      this.name = name;
      this.number = number;
    }

    /** Its next commands are those of this installation. */
    void use(Path installation) {
      home = installation;
    }

    String address() {
      return "10.0.0." + number;
    }

    /** A file in the folder of its node. */
    Path file(String path) {
      return folder.resolve(name).resolve(path);
    }

    void switchOn() throws IOException, InterruptedException {
      holder = Optional.of(hold("--net --uts --pid --kill-child --mount-proc", "hostname " + name));
      // A node's files name its folder. With the same path in every run, they can be recorded.
      run(
          "mkdir -p %s; mount -t tmpfs none /run; mkdir %s; mount --bind %1$s %2$s"
              .formatted(name, MOUNTED_AT));
      atBridge(
          "ip link add name port%d type veth peer name eth0 netns %d"
              .formatted(number, firstProcess()));
      atBridge("ip link set port%d master lan up".formatted(number));
      run("ip link set lo up; ip link set eth0 address 02:00:00:00:00:%02x up".formatted(number));
      run("ip address add %s/24 dev eth0".formatted(address()));
    }

    /** The cable goes first, so that no other machine sees a connection close. */
    void switchOff() throws IOException, InterruptedException {
      atBridge("ip link delete port" + number);
      end();
    }

    private long firstProcess() {
      return holder.orElseThrow().children().findFirst().orElseThrow().pid();
    }

    private void end() throws IOException {
      if (holder.isPresent()) {
        holder.get().getOutputStream().close();
        holder.get().onExit().join();
        holder = Optional.empty();
      }
    }

    String run(String script) throws IOException, InterruptedException {
      return run(0, script);
    }

    /** Returns the output of {@code script}; fails unless it ends with {@code code}. */
    String run(int code, String script) throws IOException, InterruptedException {
      ProcessBuilder shell =
          Program.of(
              folder,
              "nsenter",
              "--target=" + firstProcess(),
              "--net",
              "--uts",
              "--pid",
              "--mount",
              "bash",
              "-ec",
              PRELUDE + script);
      shell
          .environment()
          .putAll(
              Map.of(
                  "PATH",
                  home + ":" + System.getenv("PATH"),
                  "HOME",
                  folder.toString(),
                  "ORDINAL_NODE_DIR",
                  MOUNTED_AT,
                  "AWS_EC2_METADATA_DISABLED",
                  "true"));
      // The machines share /tmp, where JVMs name a file by their process ID.
      shell.environment().putAll(Ordinal.variables("-XX:-UsePerfData"));
      if (!home.equals(Archive.home())) {
        shell.environment().remove("ORDINAL_PROGRAMS_JAVA_OPTS"); // It names this build's cache.
      }
      System.out.printf("%s %s$ %s%n", Instant.now(), name, script);
      String said = Program.run(code, shell);
      System.out.print(said);
      return said.strip();
    }

    /** Starts an engine of its own, with the image busybox, whose files stay in /run/image. */
    void startDocker() throws IOException, InterruptedException {
      startDocker(false);
    }

    /** The same with Docker's usual rules. It drops forwarded packets if it turns forwarding on. */
    void startDockerWithFirewall() throws IOException, InterruptedException {
      run("echo 0 >/proc/sys/net/ipv4/ip_forward");
      startDocker(true);
      run("iptables -S | grep -x -e '-P FORWARD DROP'");
    }

    private void startDocker(boolean hasFirewall) throws IOException, InterruptedException {
      assumeTrue(
          "required".equals(System.getenv("ORDINAL_DOCKER")),
          "skipped: needs dockerd and a static busybox; see CONTRIBUTING.md");
      run(
          """
          echo {} >/run/daemon.json
          dockerd --config-file /run/daemon.json --data-root /run/docker-data \\
            --iptables=%s --ip6tables=false >/run/dockerd.log 2>&1 &
          mkdir -p /run/image/bin; cp /bin/busybox /run/image/bin
          chroot /run/image /bin/busybox --install -s /bin
          timeout 120 sh -c 'until docker version; do sleep 0.3; done' &>/dev/null ||
            cat /run/dockerd.log
          tar -C /run/image -c . | docker import - busybox
          """
              .formatted(hasFirewall));
    }

    String asAdmin(String script) throws IOException, InterruptedException {
      return run(". \"$ORDINAL_NODE_DIR/admin/env\"; " + script);
    }

    private void printLogs() throws IOException {
      for (Path log : List.of(file("logs/replica.log"), file("logs/programs.log"))) {
        if (Files.exists(log)) {
          System.out.printf("== %s%n%s", log, Files.readString(log));
        }
      }
    }
  }
}
