package dev.ordinal.embedded;

import com.google.common.io.Closer;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.wiring.InProcessReplicas;
import dev.ordinal.server.wiring.ServerExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A store of real replicas inside this JVM. They write to RocksDB, and serve gRPC on free ports of
 * loopback, without TLS. Replicas are numbered from 1. Safe for use by several threads.
 *
 * <p>The store never ends the JVM. A fatal error, such as a failed disk, stops only its replica.
 * {@link #awaitLeader} and {@link #close} then throw {@link IllegalStateException} with the cause.
 */
public final class EmbeddedStore implements AutoCloseable {
  private final InProcessReplicas replicas = new InProcessReplicas();
  private final Closer parts = Closer.create();
  private final StoreFolder folder;
  private final OrdinalClient client;

  private EmbeddedStore(Path path, int count, boolean temporary) {
    try {
      if (temporary) {
        parts.register(() -> Folders.delete(path));
      }
      parts.register(replicas::close);
      folder = StoreFolder.open(path, count);
      // The client comes first: in a fat jar, it registers parts of gRPC that replicas need too.
      client = OrdinalClient.connect(addresses());
      parts.register(client::close);
      folder.members().nodes().forEach(this::startReplica);
      replicas.awaitFeatures();
    } catch (RuntimeException | Error failure) {
      closeAfter(failure);
      throw failure;
    }
  }

  /** Starts one replica in a temporary folder. */
  public static EmbeddedStore start() {
    return start(1);
  }

  /** Starts 1 or 3 replicas in a temporary folder, which {@link #close} deletes. */
  public static EmbeddedStore start(int replicas) {
    try {
      return new EmbeddedStore(Files.createTempDirectory("ordinal-embedded-"), replicas, true);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary folder in java.io.tmpdir: " + e, e);
    }
  }

  /**
   * Starts 1 or 3 replicas in {@code folder}, and waits for a leader. The data stays there, and a
   * later start continues with it, on the same ports. A single replica moves if they are taken.
   *
   * @throws IllegalArgumentException if the folder has a store with another number of replicas
   */
  public static EmbeddedStore start(Path folder, int replicas) {
    return new EmbeddedStore(folder, replicas, false);
  }

  /** Returns the store's own client, which {@link #close} closes. */
  public OrdinalClient client() {
    return client;
  }

  /** Returns {@code host:port} of each replica, by number, for further clients and programs. */
  public List<String> addresses() {
    return folder.clientAddresses();
  }

  /** Returns the folder with the data of all replicas. */
  public Path folder() {
    return folder.path();
  }

  /**
   * Waits until the running replicas agree on a leader, and returns its number.
   *
   * @throws IllegalStateException if no majority is running, or after a minute
   */
  @CanIgnoreReturnValue
  public int awaitLeader() {
    requireMajority();
    return replicas.awaitLeader();
  }

  /** Waits like {@link #awaitLeader}, and returns the number of a running follower. */
  public int awaitFollower() {
    requireMajority();
    return replicas.awaitFollower();
  }

  private void requireMajority() {
    int running = replicas.running().size();
    replicas.requireHealthy();
    if (2 * running <= addresses().size()) {
      throw new IllegalStateException(
          "a leader needs a majority, but %d of %d replicas are running; call startReplica"
              .formatted(running, addresses().size()));
    }
  }

  /** Stops a running replica gracefully. It keeps its data and its address. */
  public void stopReplica(int replica) {
    replicas.stop(replica);
  }

  /** Starts a stopped replica again. It does not wait for a leader. */
  public void startReplica(int replica) {
    try {
      replicas.start(folder.config(replica), Stores.DIRECT);
    } catch (RuntimeException e) {
      if (ServerExit.of(e) == ServerExit.IN_USE) {
        throw new IllegalStateException(
            folder() + " is in use by a running store; close that one, or use another folder", e);
      }
      throw e;
    }
  }

  private void closeAfter(Throwable failure) {
    try {
      close();
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  /**
   * Closes the client, and stops the replicas with their threads. The shared threads of gRPC and
   * Netty end about a second after their last use. A second call does nothing.
   */
  @Override
  public synchronized void close() {
    try {
      parts.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the temporary folder of the store: " + e, e);
    }
  }
}
