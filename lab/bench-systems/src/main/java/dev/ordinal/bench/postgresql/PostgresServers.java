package dev.ordinal.bench.postgresql;

import com.google.common.io.Resources;
import dev.ordinal.bench.process.ReplicaProcesses;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.bench.system.SystemSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A primary, which is node 1, and its standbys. A commit waits until a majority has synced it. */
final class PostgresServers implements AutoCloseable {
  private static final String USER = "bench";
  private static final int TOOL_SECONDS_MAX = 120;

  /** PostgreSQL refuses to run as root, so root runs it as this user and group. */
  private static final int NOBODY = 65_534;

  /** lab/bench/README.md gives the reasons. */
  private static final List<String> SETTINGS =
      List.of(
          "listen_addresses=127.0.0.1",
          "unix_socket_directories=",
          "max_connections=200",
          "shared_buffers=256MB",
          "min_wal_size=1GB",
          "max_wal_size=1GB",
          "hot_standby=off",
          "jit=off",
          "enable_seqscan=off",
          "enable_bitmapscan=off",
          "plan_cache_mode=force_generic_plan",
          "autovacuum_naptime=1",
          "autovacuum_vacuum_cost_delay=0",
          "autovacuum_analyze_threshold=2000000000");

  private final ReplicaProcesses processes;

  /** Any user of this machine can reach the port, and a superuser can run programs. */
  private final String password = UUID.randomUUID().toString();

  private final Path programs;
  private final boolean isRoot;

  private PostgresServers(Path programs, int replicas) throws IOException {
    this.programs = programs;
    this.isRoot = Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    this.processes = new ReplicaProcesses("postgresql", replicas, PostgresServers::quit);
  }

  /** {@code initdb} and {@code pg_basebackup} must be beside the program {@code postgres}. */
  static PostgresServers start(Path postgres, SystemSetup setup) throws InterruptedException {
    try {
      PostgresServers servers =
          new PostgresServers(postgres.toRealPath().resolveSibling(""), setup.replicas());
      try {
        servers.startAll(setup);
        return servers;
      } catch (IOException | RuntimeException | InterruptedException | Error failed) {
        servers.close();
        throw failed;
      }
    } catch (IOException e) {
      throw new SystemFailure("postgresql cannot be started: " + e);
    }
  }

  private void startAll(SystemSetup setup) throws IOException, InterruptedException {
    Path secret = Files.writeString(home(1).resolve("password"), password);
    giveToServer(secret);
    run(
        1,
        "initdb",
        "--username=" + USER,
        "--auth=scram-sha-256",
        "--pwfile=" + secret,
        "--no-locale",
        "--encoding=UTF8");
    int synchronous = setup.replicas() / 2;
    serve(1, synchronous == 0 ? "" : "ANY %s (*)".formatted(synchronous));
    processes.awaitReady(() -> hasStandbys(0));
    for (int node = 2; node <= setup.replicas(); node++) {
      run(
          node,
          "pg_basebackup",
          "--username=" + USER,
          "--host=127.0.0.1",
          "--port=" + setup.delay().before(processes.clientPort(1)),
          "--checkpoint=fast",
          "--write-recovery-conf",
          "--create-slot",
          "--slot=node_" + node);
      serve(node, "");
    }
    processes.awaitReady(() -> hasStandbys(setup.replicas() - 1));
    try (Session session = connect()) {
      session.executeScript(
          Resources.toString(
              Resources.getResource(PostgresServers.class, "schema.sql"), StandardCharsets.UTF_8));
    }
  }

  /** A folder that only the server's user can enter. */
  private Path home(int node) throws IOException {
    Path home = processes.folder(node);
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
    Files.setPosixFilePermissions(
        home.resolveSibling(""), PosixFilePermissions.fromString("rwx--x--x"));
    giveToServer(home);
    return home;
  }

  private void giveToServer(Path path) throws IOException {
    if (isRoot) {
      Files.setAttribute(path, "unix:uid", NOBODY);
    }
  }

  private List<String> command(int node, String program) throws IOException {
    List<String> command = new ArrayList<>();
    if (isRoot) {
      command.addAll(
          List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    command.addAll(
        List.of(programs.resolve(program).toString(), "-D", home(node).resolve("data").toString()));
    return command;
  }

  /** Runs a tool that creates the data of {@code node}. */
  private void run(int node, String tool, String... options)
      throws IOException, InterruptedException {
    List<String> command = command(node, tool);
    command.addAll(List.of(options));
    Path output = home(node).resolveSibling(tool + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("PGPASSWORD", password);
    Process process = builder.start();
    try {
      if (!process.waitFor(TOOL_SECONDS_MAX, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new SystemFailure(
            "%s of postgresql failed: %s".formatted(tool, Files.readString(output).strip()));
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private void serve(int node, String synchronousStandbys) throws IOException {
    List<String> command = command(node, "postgres");
    command.add("--port=" + processes.clientPort(node));
    command.add("--synchronous_standby_names=" + synchronousStandbys);
    SETTINGS.forEach(setting -> command.add("--" + setting));
    processes.start(command, Map.of());
  }

  private boolean hasStandbys(int count) {
    try (Session session = connect()) {
      String standbys =
          "select pid from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'";
      return session.query(standbys, row -> row.getInt(1)).size() == count;
    } catch (SystemFailure notYet) {
      return false;
    }
  }

  /** An immediate shutdown. A killed server would leave its shared memory behind. */
  private static void quit(Process server) {
    if (server.isAlive()) {
      try {
        new ProcessBuilder("sh", "-c", "kill -QUIT " + server.pid()).start().onExit().join();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot stop process " + server.pid(), e);
      }
    }
  }

  /** A new connection to the primary. */
  Session connect() {
    return new Session(processes.clientPort(1), USER, password);
  }

  List<Long> pids() {
    return processes.pids(1);
  }

  @Override
  public void close() {
    processes.close();
  }
}
