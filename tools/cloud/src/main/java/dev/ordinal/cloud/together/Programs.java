package dev.ordinal.cloud.together;

import java.net.URI;
import java.util.List;

/**
 * The programs beside the agents: a store, and two copies each of the manager and the schedulers of
 * services, daemons and jobs.
 */
public interface Programs extends AutoCloseable {
  /** Replicas of the store, host:port. */
  List<String> store();

  /** The URLs of the managers. Agents are connected to the first one. */
  List<URI> managers();

  /** Kills the store's leader, and restarts it when another replica leads. */
  void loseLeader() throws InterruptedException;

  /** Kills one copy of each program, including the first manager. */
  void loseCopies();

  @Override
  void close();
}
