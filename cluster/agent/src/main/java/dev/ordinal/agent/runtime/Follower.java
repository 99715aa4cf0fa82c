package dev.ordinal.agent.runtime;

import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.MachineReport;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Takes the directory of an agent's cluster, and reports on the machine. */
public interface Follower {
  /** Begins to work. {@code instance} returns the ARN, once there is one. */
  void start(Supplier<Optional<String>> instance);

  /** Takes a message of the manager. */
  void take(Directory.Update update);

  /** Reports to a new connection. The first report asks the manager for the directory. */
  void sendTo(Consumer<MachineReport> connection);
}
