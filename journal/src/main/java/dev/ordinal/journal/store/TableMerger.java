package dev.ordinal.journal.store;

import java.io.File;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Merges small files on a background thread, to bound their number. Neither a flush nor a restart
 * waits for it. It changes no row, so it is safe to crash at any time.
 */
final class TableMerger implements AutoCloseable {
  /** The families whose rows are overwritten and deleted. The others are dropped by file. */
  private static final List<StateFamily> OVERWRITTEN =
      List.of(
          StateFamily.NEWEST,
          StateFamily.VALUES,
          StateFamily.SESSION,
          StateFamily.LEASE,
          StateFamily.HOLDERS,
          StateFamily.EXPIRIES);

  private final RocksDB database;
  private final Map<StateFamily, ColumnFamilyHandle> handles;
  private final Map<StateFamily, FamilyFiles> families = new ConcurrentSkipListMap<>();

  /** One round runs and one waits; that one covers all later requests. */
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().name("journal-merge").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Purges that were requested and are not over. */
  private final AtomicInteger purges = new AtomicInteger();

  /** The indexes whose deleted entries slow down their readers. */
  private final Set<StateFamily> cluttered = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Exception failure;

  TableMerger(RocksDB database, Map<StateFamily, ColumnFamilyHandle> handles) {
    this.database = database;
    this.handles = handles;
    handles.forEach(this::add);
  }

  /** Also merges the files of this family from now on. */
  void add(StateFamily family, ColumnFamilyHandle handle) {
    families.put(
        family, new FamilyFiles(database, handle, new File(database.getName())::getUsableSpace));
  }

  /** See {@link StateDatabase#dropFiles}. */
  void drop(StateFamily family, byte[] first, byte[] last) throws RocksDBException {
    files(family).drop(first, last);
    request();
  }

  private FamilyFiles files(StateFamily family) {
    FamilyFiles files = families.get(family);
    if (files == null) {
      throw new IllegalStateException("no handle of " + family);
    }
    return files;
  }

  /** Starts a round through all families, and returns at once. */
  void request() {
    thread.execute(this::round);
  }

  /** Starts a round that also frees all deleted rows, and returns at once. */
  void requestPurge() {
    purges.incrementAndGet();
    request();
  }

  /** Starts a round that also drops the deleted entries of {@code index}. */
  void requestIndexPurge(StateFamily index) {
    cluttered.add(index);
    request();
  }

  boolean isPurging() {
    return purges.get() > 0 && failure == null;
  }

  /** Rethrows the failure of an earlier round. */
  void requireHealthy() throws RocksDBException {
    switch (failure) {
      case null -> {}
      case RocksDBException refused -> throw refused;
      case StorageFailure unreadable -> throw unreadable;
      case Exception other -> throw new IllegalStateException("merging tables failed", other);
    }
  }

  private void round() {
    if (failure != null) {
      return;
    }
    // Read first, so that a purge includes the drops that came before its request.
    int wanted = purges.get();
    try {
      for (Map.Entry<StateFamily, FamilyFiles> family : families.entrySet()) {
        FamilyFiles files = family.getValue();
        files.dropLeftovers();
        files.merge(generationOf(family.getKey()));
        files.reclaim();
        if (wanted == 0 && files.canResumePurge()) {
          requestPurge();
        }
      }
      for (StateFamily index : List.copyOf(cluttered)) {
        files(index).dropTombstones();
        cluttered.remove(index);
      }
      if (wanted > 0) {
        for (StateFamily family : OVERWRITTEN) {
          purge(family);
        }
        purges.addAndGet(-wanted);
      }
    } catch (RocksDBException | RuntimeException e) {
      failure = e;
    }
  }

  private void purge(StateFamily family) throws RocksDBException {
    if (families.containsKey(family)) {
      files(family).purge();
    }
  }

  /** Maps a row of {@code family} to the first order ID of its generation. */
  private ToLongFunction<byte[]> generationOf(StateFamily family) throws RocksDBException {
    return switch (family) {
      case JOURNAL -> generationOfRecords();
      case SUPERSEDED -> TableMerger::leadingOrder;
      case NEWEST, VALUES, HISTORY, SESSION, LEASE, META, HOLDERS, EXPIRIES -> _ -> 0;
    };
  }

  /** A record before the first generation is in none, and maps to 0. */
  private ToLongFunction<byte[]> generationOfRecords() throws RocksDBException {
    byte[] listed = database.get(handles.get(StateFamily.META), MetaBytes.GENERATIONS_ROW);
    if (listed == null) {
      return _ -> 0;
    }
    long[] firsts =
        Generations.decode(listed, 0).all().stream().mapToLong(Generation::first).toArray();
    return row -> {
      int found = Arrays.binarySearch(firsts, leadingOrder(row));
      int index = found >= 0 ? found : -found - 2;
      return index < 0 ? 0 : firsts[index];
    };
  }

  private static long leadingOrder(byte[] row) {
    return ByteBuffer.wrap(Arrays.copyOf(row, Long.BYTES)).getLong();
  }

  /** Aborts the merge that is under way. The database must be closed next. */
  @Override
  public void close() {
    database.cancelAllBackgroundWork(false);
    thread.close();
  }
}
