package dev.ordinal.chaos.fault;

import dev.ordinal.chaos.cluster.Machine;
import java.util.List;

/** Processes that are killed, paused or restarted. */
final class ProcessFaults {
  private ProcessFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault(
            "kill-leader",
            "the leader's process is killed",
            true,
            scene -> kill(List.of(scene.leader()))),
        new Fault(
            "kill-follower",
            "a follower's process is killed",
            true,
            scene -> kill(List.of(scene.follower()))),
        new Fault(
            "kill-majority",
            "a majority is killed at once",
            false,
            scene -> kill(scene.drawn().subList(0, scene.spare() + 1))),
        new Fault(
            "kill-all", "all processes are killed at once", false, scene -> kill(scene.drawn())),
        new Fault(
            "pause-leader",
            "the leader's process is paused, with its connections open",
            true,
            scene -> pause(scene.leader())),
        new Fault(
            "pause-follower",
            "a follower's process is paused, with its connections open",
            true,
            scene -> pause(scene.follower())),
        new Fault(
            "restart-each",
            "the replicas are restarted one after the other, as in an upgrade",
            true,
            ProcessFaults::restartEach));
  }

  static Harm kill(List<Machine> victims) {
    victims.forEach(Machine::kill);
    return new Harm(
        "killed " + FaultScene.names(victims),
        () -> {
          boolean gone = victims.stream().noneMatch(Machine::isRunning);
          victims.forEach(Machine::start);
          return gone;
        });
  }

  static Harm pause(Machine victim) {
    victim.pause();
    return Harm.certain("paused " + FaultScene.names(List.of(victim)), victim::resume);
  }

  private static Harm restartEach(FaultScene scene) {
    List<Machine> machines = scene.drawn();
    for (Machine machine : machines) {
      machine.stop();
      machine.start();
      scene.awaitHealthy();
    }
    return new Harm("restarted " + FaultScene.names(machines), () -> true);
  }
}
