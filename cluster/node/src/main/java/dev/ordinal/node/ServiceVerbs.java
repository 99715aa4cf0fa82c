package dev.ordinal.node;

import dev.ordinal.agent.AgentOptions;
import dev.ordinal.common.Printable;
import dev.ordinal.local.Launcher;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.node.backup.BackupState;
import dev.ordinal.node.enrol.ServerCredentials;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.LostAddress;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.pool.PoolFiles;
import dev.ordinal.node.service.NodeProcess;
import dev.ordinal.node.service.NodeService;
import dev.ordinal.node.service.RunFiles;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Verb;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs that start, stop and show the processes of a node. */
final class ServiceVerbs {
  private ServiceVerbs() {}

  /** The launcher runs the supervisor itself. It leaves the help and the errors to this class. */
  @Command(
      name = "run",
      description =
          "Runs the node in the foreground, and restarts each of its processes that ends.")
  static final class Run extends Verb {
    @Mixin private NodeDirOption dir = new NodeDirOption();

    @Override
    public Integer call() {
      NodeSettings _ = dir.folder().settings();
      throw usage("only the script 'ordinal' runs a node, as 'ordinal node run --dir DIR'");
    }
  }

  @Command(
      name = "renew",
      hidden = true,
      description =
          "Renews a server's certificates if they are due. Exits with 0 if they are valid.")
  static final class Renew extends Verb {
    @Mixin private NodeDirOption dir = new NodeDirOption();

    @Override
    public Integer call() {
      new ServerCredentials(dir.folder(), dir.folder().settings()).makeValid(Instant.now());
      return 0;
    }
  }

  @Command(
      name = "start",
      description = "Starts the node by systemd or in the background, and waits until it is ready.")
  static final class Start extends Verb {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Mixin private NodeDirOption dir = new NodeDirOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
      AgentOptions _ = AgentOptions.parse(dir.folder().settings().agentOptions());
      NodeService service = new NodeService(dir.folder().dir());
      out().println(service.start());
      service.awaitReady(PATIENCE);
      out().println(service.workingState());
      return 0;
    }
  }

  @Command(
      name = "stop",
      description =
          "Stops the node. Its machine stays in the cluster, and its containers keep running.")
  static final class Stop extends Verb {
    @Mixin private NodeDirOption dir = new NodeDirOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
      NodeService service = new NodeService(dir.folder().dir());
      boolean wasRunning = service.isRunning();
      service.stop();
      out().println(wasRunning ? "stopped" : "no node runs in " + dir.folder().dir());
      return 0;
    }
  }

  @Command(
      name = "status",
      description = "Shows the processes of the node. Exits with 0 if it works, else with 1.")
  static final class Status extends Verb {
    private static final String READY = "ready";

    @Mixin private NodeDirOption dir = new NodeDirOption();
    @Mixin private JsonOption json = new JsonOption();

    private record Result(boolean works, List<Line> processes, List<String> notes) {}

    private record Line(String process, @Nullable Long pid, String log, String state) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      NodeFolder folder = dir.folder();
      RunFiles files = new RunFiles(folder.dir());
      Optional<String> removal = folder.removal();
      if (removal.isPresent()) {
        json.printOr(
            new Result(false, List.of(), List.of(removal.get())),
            () -> out().println(removal.get()));
        return 1;
      }
      Map<NodeProcess, String> states = new LinkedHashMap<>();
      if (folder.settings().role() == Role.SERVER) {
        states.put(NodeProcess.REPLICA, replica(files));
      }
      boolean programsWork = files.isReady();
      states.put(NodeProcess.PROGRAMS, programsWork ? files.workingState() : hindrance(files));
      List<Line> lines = new ArrayList<>();
      states.forEach((process, state) ->
          lines.add(
              new Line(
                  process.label(),
                  files.process(process).map(ProcessHandle::pid).orElse(null),
                  files.log(process).toString(),
                  state)));
      boolean works = programsWork && states.getOrDefault(NodeProcess.REPLICA, READY).equals(READY);
      Result result = new Result(works, lines, notes(folder));
      json.printOr(result, () -> print(result));
      return result.works() ? 0 : 1;
    }

    private static List<String> notes(NodeFolder folder) {
      List<String> notes = new ArrayList<>();
      LostAddress.of(folder.settings()).ifPresent(why -> notes.add("address: " + why));
      new RunFiles(folder.dir())
          .defects()
          .orElse(List.of())
          .forEach(each -> notes.add("host: " + each));
      PoolFiles.read(folder.providers(), folder.settings().cluster())
          .mistakes()
          .forEach(each -> notes.add("pool: " + each));
      BackupState.of(folder).ifPresent(backup -> notes.add(backup.text(Instant.now())));
      if (folder.bundle().saved().flatMap(KeyBundle::rotation).isPresent()) {
        notes.add("keys: a rotation is under way; 'ordinal node rotate' finishes it");
      }
      return notes;
    }

    private void print(Result result) {
      Table table = new Table("PROCESS", "PID", "LOG", "STATE");
      result
          .processes()
          .forEach(each ->
              table.row(
                  each.process(), Objects.toString(each.pid(), "-"), each.log(), each.state()));
      out().println(table.text().stripTrailing());
      result.notes().forEach(out()::println);
    }

    private String hindrance(RunFiles files) throws IOException {
      if (files.process(NodeProcess.PROGRAMS).isEmpty()) {
        return absent(files, NodeProcess.PROGRAMS);
      }
      return files.problem().map(why -> "waiting: " + Printable.line(why)).orElse("starting");
    }

    private String absent(RunFiles files, NodeProcess which) throws IOException {
      Optional<String> code = files.failure(which);
      if (code.isPresent()) {
        return "failed with exit code " + code.get() + files.tail(which);
      }
      return new NodeService(dir.folder().dir()).isRunning()
          ? "restarting" + files.tail(which)
          : "down";
    }

    private String replica(RunFiles files) throws IOException, InterruptedException {
      if (files.process(NodeProcess.REPLICA).isEmpty()) {
        return absent(files, NodeProcess.REPLICA);
      }
      List<String> ask = List.of("ready", "--config", dir.folder().replicaConfig().toString());
      Process check =
          new ProcessBuilder(Launcher.ofThisProgram().command(ask))
              .redirectErrorStream(true)
              .start();
      String answer = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return check.waitFor() == 0 ? READY : answer.strip();
    }
  }
}
