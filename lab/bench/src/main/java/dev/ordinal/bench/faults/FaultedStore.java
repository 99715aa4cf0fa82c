package dev.ordinal.bench.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A store that runs on {@link Hosts}. Others than Ordinal are found as services. */
public interface FaultedStore {
  /** As {@code --systems} names it. */
  String name();

  /**
   * Finds the store's program, before any other call, and returns its version for people.
   *
   * @param etcd the program etcd; null: the one on the PATH
   * @throws dev.ordinal.bench.system.ProgramMissing if this machine lacks it
   */
  String locate(@Nullable Path etcd);

  /** Prepares a new store with these data folders, and returns the command of each replica. */
  List<List<String>> prepare(List<Path> folders) throws IOException, InterruptedException;

  /** Returns a new client that knows all replicas, and fails over between them. */
  Client connect();

  /** A client with its own connections. */
  interface Client extends AutoCloseable {
    /** The node that says that it leads; 0 if none does. */
    int leader();

    /** Starts a put of the one key, and calls {@code acknowledged} if it commits. */
    void put(byte[] value, Runnable acknowledged);

    /** Calls {@code received} for every put from now on, whichever replicas fail. */
    void subscribe(Runnable received);

    @Override
    void close();
  }
}
