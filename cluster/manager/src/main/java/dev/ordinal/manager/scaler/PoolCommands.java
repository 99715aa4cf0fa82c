package dev.ordinal.manager.scaler;

import dev.ordinal.common.Host;
import dev.ordinal.engine.capacity.Member;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.model.Moment;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the commands of pools in the background, at most one for each machine. For one thread. */
final class PoolCommands {
  private static final Logger LOG = LoggerFactory.getLogger(PoolCommands.class);

  private final Host host;
  private final MachineDriver driver;

  /** By the name of the machine. */
  private final Map<String, Run> runs = new TreeMap<>();

  /** The runs that the last {@link #look} has found ended. */
  private final Set<Run> ended = new HashSet<>();

  private record Run(
      Member.Action action,
      Moment deadline,
      Host.Worker worker,
      CompletableFuture<Member.Command> end) {}

  PoolCommands(Host host, MachineDriver driver) {
    this.host = host;
    this.driver = driver;
  }

  void start(Member.Action action, PoolMachine machine, Moment deadline) {
    CompletableFuture<Member.Command> end = new CompletableFuture<>();
    Host.Worker worker =
        host.start(
            "pool-command", Thread.ofVirtual().factory(), () -> end.complete(run(action, machine)));
    runs.put(machine.name(), new Run(action, deadline, worker, end));
  }

  private Member.Command run(Member.Action action, PoolMachine machine) {
    try {
      if (action == Member.Action.CREATE) {
        driver.create(machine);
      } else {
        driver.delete(machine);
      }
      return new Member.Command(action, true, null);
    } catch (IOException failure) {
      return new Member.Command(action, true, String.valueOf(failure.getMessage()));
    } catch (InterruptedException overdue) {
      return overdue(action);
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("machine", machine.name())
          .setCause(failure)
          .log("a command of a pool was not carried out");
      return new Member.Command(
          action, true, "was not carried out; see the log of the server that scales");
    }
  }

  private static Member.Command overdue(Member.Action action) {
    return new Member.Command(action, true, "did not end within the boot-timeout");
  }

  /** Ends the commands that are overdue, and returns all by the name of their machine. */
  Map<String, Member.Command> look(Moment now) {
    Map<String, Member.Command> all = new TreeMap<>();
    ended.clear();
    runs.forEach((machine, run) -> {
      if (run.deadline.millis() <= now.millis() && run.end.complete(overdue(run.action))) {
        run.worker.interrupt();
      }
      Member.Command command = run.end.getNow(new Member.Command(run.action, false, null));
      all.put(machine, command);
      if (command.isOver()) {
        ended.add(run);
      }
    });
    return all;
  }

  /** Forgets the commands whose end the last {@link #look} has returned. */
  void forgetEnded() {
    runs.values().removeIf(ended::contains);
  }
}
