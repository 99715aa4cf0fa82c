package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams' Python schedulers compete with the shipped ones, on nodes with TLS. */
@Tag("programs")
@Tag("long")
@Tag("heavy")
class PythonSchedulersIT {
  /** The examples, by the name of their scheduler and its profile. */
  private static final Map<String, String> TEAMS =
      Map.of("shortest", "shortest_remaining.py", "assignment", "assignment.py");

  @TempDir private Path folder;

  @Test
  void everyJobEndsOnceThoughSchedulersAndTheLeaderAreKilled() throws Exception {
    Python.requireDebian();
    String python = Python.recent();
    String user =
        ProgramsIT.programs()
            + "timeout 900 python '%s' "
                .formatted(Page.PROJECT.resolve("lab/programs/with_teams.py"));
    try (Lan lan = new Lan(folder)) {
      List<Computer> servers = List.of(lan.add("s1"), lan.add("s2"), lan.add("s3"));
      Computer worker = lan.add("w1");
      start(servers, worker);
      Computer leader = leader(servers);
      Computer survivor = servers.get(leader.equals(servers.getFirst()) ? 1 : 0);
      // The profiles name the manager that will be lost.
      for (String team : TEAMS.keySet()) {
        leader.asAdmin(
            "ordinal node profile create %1$s --out %1$s; ".formatted(team)
                + "ordinal access grant %1$s --schedule default/%1$s --to %1$s".formatted(team));
      }
      startSchedulers(worker, python);
      survivor.asAdmin(user + "submit");

      survivor.asAdmin(user + "release 3");
      worker.run("kill -9 $(cat *.pid)");
      startSchedulers(worker, python);
      survivor.asAdmin(user + "release 8");
      leader.switchOff();
      survivor.asAdmin(user + "release 25");

      assertThat(survivor.asAdmin(user + "check")).contains("25 jobs have ended once");
      survivor.asAdmin("ordinal cluster audit");
      assertThat(worker.run("cat *.out; kill $(cat *.pid)")).doesNotContain("Traceback");
      for (String interpreter : List.of(Python.DEBIAN, python)) {
        checkRights(worker, interpreter);
      }
    }
  }

  private static void start(List<Computer> servers, Computer worker) throws Exception {
    String printed = servers.getFirst().run(MachinesIT.INIT);
    for (Computer each : servers.subList(1, servers.size())) {
      each.run(MachinesIT.command(printed, "server") + " --replica memory=512m --timeout 5m");
    }
    worker.run(MachinesIT.command(printed, "worker") + " -- --processes --cpu 4096 --memory 4096");
    MachinesIT.eventually(() ->
        assertThat(servers.getFirst().run("ordinal node list").lines())
            .filteredOn(line -> line.contains(" voter ") || line.contains(" leader "))
            .hasSize(servers.size()));
  }

  private static Computer leader(List<Computer> servers) throws Exception {
    String line = servers.getFirst().run("ordinal node list | grep ' leader '");
    return servers.stream().filter(each -> line.contains(each.address())).findAny().orElseThrow();
  }

  private static void startSchedulers(Computer machine, String python) throws Exception {
    for (Map.Entry<String, String> team : TEAMS.entrySet()) {
      Path example = Page.PROJECT.resolve("examples/python").resolve(team.getValue());
      machine.run(
          Python.EXPORT
              + ". %1$s/env; '%2$s' '%3$s' >>%1$s.out 2>&1 & echo $! >%1$s.pid"
                  .formatted(team.getKey(), python, example));
    }
  }

  /** A team cannot be the other, nor write to the store. An administrator can. */
  private static void checkRights(Computer machine, String interpreter) throws Exception {
    String script =
        """
        from pytest import raises
        from ordinal.scheduler import ManagerError, Plan, run
        from ordinal.store import Client, DeniedError
        with raises(ManagerError, match="--schedule default/assignment"):
            run("assignment", lambda state: Plan(), profile="shortest")
        with Client(profile="shortest", timeout=120) as client, raises(DeniedError):
            client.put("note", "team")
        with Client(profile="s3/admin", timeout=120) as client:
            assert client.put("note", "admin").order == client.get("note").modified_at
        """;
    machine.run(Python.EXPORT + "timeout 600 '%s' -c '%s'".formatted(interpreter, script));
  }
}
