package dev.ordinal.bench.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A store that runs on {@link Hosts}. Others than Ordinal are found as services. */
public interface FaultedStore {
  /** The most puts that a store must accept in one transaction. */
  int PUTS_MAX = 1_024;

  /** Ordinal, and the stores on the class path. */
  static List<FaultedStore> all() {
    List<FaultedStore> all = new ArrayList<>(List.of(new FaultedOrdinal()));
    ServiceLoader.load(FaultedStore.class).forEach(all::add);
    return all;
  }

  /** As {@code --systems} names it. */
  String name();

  /**
   * Finds the store's program, before {@link #prepare}, and returns its version for people.
   *
   * @param etcd the program etcd; null: the one on the PATH
   * @throws dev.ordinal.bench.system.ProgramMissing if this machine lacks it
   */
  String locate(@Nullable Path etcd);

  /**
   * Prepares a new store with these data folders, and returns the command of each replica.
   *
   * @param tls null: all connections use plaintext
   */
  List<List<String>> prepare(List<Path> folders, @Nullable Certificates tls)
      throws IOException, InterruptedException;

  /** Returns a new client that knows all replicas, and fails over between them. */
  Client connect(ClientSetup setup);

  /**
   * How a client connects.
   *
   * @param timeout of each call
   * @param tls null: plaintext
   * @param sharesThreads whether it is one of many that share a few event loops, so that their
   *     threads do not crowd out the replicas
   */
  record ClientSetup(Duration timeout, @Nullable Certificates tls, boolean sharesThreads) {
    /** The default of Ordinal's clients. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    static ClientSetup light(@Nullable Certificates tls) {
      return new ClientSetup(TIMEOUT, tls, false);
    }
  }

  /** What a client knows about a transaction. */
  enum Answer {
    COMMITTED,
    /** It has not taken effect, and never will. */
    REFUSED,
    UNKNOWN
  }

  /** A transaction that is encoded once, and can be sent many times. */
  interface Write {
    /** The future never fails. */
    CompletableFuture<Answer> send();
  }

  /** A client with its own connections. */
  interface Client extends AutoCloseable {
    /** The node that says that it leads; 0 if none does. */
    int leader();

    Write put(Map<String, byte[]> rows);

    /** Deletes all keys with this prefix in one transaction. */
    Write deleteAll(String prefix);

    /** Puts rows with a new lease that is never renewed. The future never fails. */
    CompletableFuture<Answer> putLeased(Map<String, byte[]> rows, Duration ttl);

    /**
     * Grants a lease and keeps it alive. The future fails if none was granted.
     *
     * @param lost is called if the client can no longer rely on the lease, or is closed
     */
    CompletableFuture<?> holdLease(Duration ttl, Runnable lost);

    /** Whether a linearizable read succeeds, and finds no key with this prefix. */
    boolean findsNothing(String prefix);

    /** Calls {@code received} for every put of {@code key}, whichever replicas fail. */
    void subscribe(String key, Runnable received);

    @Override
    void close();
  }
}
