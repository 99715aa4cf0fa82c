package dev.ordinal.agent.network;

import dev.ordinal.agent.network.plan.NameServers;
import dev.ordinal.manager.network.Cidr;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What the network needs of a machine and its container engine. No call waits for long. */
public interface NetworkHost {
  boolean isInstalled(String program);

  /** Runs a program and returns its output, or throws with that output. */
  String run(List<String> command, String input) throws IOException, InterruptedException;

  NameServers nameServers();

  /** Why the engine's containers can never be in the network; empty: they can. */
  Optional<String> obstacle() throws IOException, InterruptedException;

  /**
   * Gives the engine its network with this subnet.
   *
   * @return the devices of the networks that tasks in the mode bridge use
   */
  List<String> provideBridge(Cidr subnet, int mtu) throws IOException, InterruptedException;

  /** Removes that network, or throws if it has containers. */
  void removeBridge() throws IOException, InterruptedException;
}
