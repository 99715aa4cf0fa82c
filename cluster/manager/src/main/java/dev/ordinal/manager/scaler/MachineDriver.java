package dev.ordinal.manager.scaler;

import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.Catalog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A server's way to real machines. Threads may use it at the same time. */
public interface MachineDriver {
  /** Returns the pools that this server has valid settings for. */
  List<MachinePool> pools();

  /**
   * Runs the command that creates a machine. An interrupt ends it.
   *
   * @throws IOException if it fails; the message continues a sentence about the command, and every
   *     reader of the cluster can see it
   */
  void create(PoolMachine machine) throws IOException, InterruptedException;

  /**
   * Runs the command that deletes a machine, and removes the machine from its cluster. That is safe
   * to repeat. Otherwise it works like {@link #create}.
   */
  void delete(PoolMachine machine) throws IOException, InterruptedException;

  /** Returns the ID of a machine's instance. No caller of the API can influence that. */
  Optional<String> instanceOf(Catalog seen, PoolMachine machine);
}
