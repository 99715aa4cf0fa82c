package dev.ordinal.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.store.MemoryDatabase;
import dev.ordinal.journal.store.RowBatch;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateFamily;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Network threads look up leases and sessions, so a lookup must not wait for a slow disk. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LookupDuringCheckpointTest {
  private static final long CHECKPOINT_BYTES = 4_096;
  private static final StateMemory MEMORY =
      new StateMemory(2 << 20, 1 << 20, 1 << 20, 1 << 20, CHECKPOINT_BYTES);
  private static final long TTL = 60_000;

  private final StalledDisk disk = new StalledDisk();
  private Journal journal;

  @BeforeEach
  void saveOneLeaseAndSession() {
    RowStateStore.format(disk, 0, Head.initial(1, Horizon.Limits.SMALL));
    journal = Journal.openWithoutThreads(new RowStateStore(disk, MEMORY));
    apply(
        new Command.GrantLease(1, TTL),
        put("saved", "", new Tenure.Leased(1)),
        put("detached", "", new Tenure.Leased(1)),
        new Command.OpenSession(TTL, "saved", 1));
    long _ = journal.flush();
  }

  @AfterEach
  void letTheDiskContinue() {
    disk.resumed.complete(true);
  }

  @Test
  void aLeaseIsFoundWhileAFlushWaitsForTheDisk() {
    apply(put("sealed", "", new Tenure.Leased(1)), new Command.GrantLease(2, TTL));
    stall(journal::flush);
    apply(put("detached", "", Tenure.FOREVER), new Command.RevokeLease(2));

    assertThat(journal.lease(1))
        .extracting(LeaseImage::keys)
        .isEqualTo(List.of(Key.of("saved"), Key.of("sealed")));
    assertThat(journal.lease(2)).isNull();
    assertThat(journal.lease(3)).isNull();
  }

  /** A busy store saves during every read of a large lease. */
  @Test
  void aSaveDoesNotRestartTheReadOfALease() {
    AtomicInteger reads = new AtomicInteger();
    disk.onLeaseSeek =
        () -> {
          assertThat(reads.incrementAndGet()).isOne();
          apply(put("other", "", Tenure.FOREVER));
          long _ = journal.flush();
        };

    assertThat(journal.lease(1))
        .extracting(LeaseImage::keys)
        .isEqualTo(List.of(Key.of("detached"), Key.of("saved")));
    assertThat(reads).hasValue(1);
  }

  @Test
  void aSessionIsFoundWhileASlotWaitsForTheDisk() {
    apply(new Command.OpenSession(TTL, "unsaved", 2));
    apply(put("large", "x".repeat(4 * (int) CHECKPOINT_BYTES), Tenure.FOREVER));
    stall(() -> apply(put("next", "", Tenure.FOREVER)));

    assertThat(journal.sessionName(1)).isEqualTo("saved");
    assertThat(journal.sessionName(2)).isEqualTo("unsaved");
    assertThat(journal.sessionName(3)).isNull();
  }

  @Test
  void slotsAreAppliedDuringACheckpointOnceItsRecordsAreSaved() {
    apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3)));
    long _ = journal.flush();
    apply(put("large", "x".repeat(4 * (int) CHECKPOINT_BYTES), Tenure.FOREVER));
    long before = journal.head().order().order();
    disk.writesBeforeStall = 1;
    stall(journal::flush);

    apply(put("next", "", Tenure.FOREVER));

    assertThat(journal.head().order().order()).isEqualTo(before + 1);
  }

  /** A checkpoint writes its records, the superseded versions and the newest ones in turn. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void keysHaveTheirVersionsAtEveryStepOfACheckpoint(int writesBeforeStall) {
    apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3)));
    apply(put("changed", "1", Tenure.FOREVER), put("deleted", "1", Tenure.FOREVER));
    long _ = journal.flush();
    long first = journal.head().order().order();
    apply(put("changed", "2", Tenure.FOREVER), delete("deleted"), put("new", "2", Tenure.FOREVER));
    long second = journal.head().order().order();
    disk.writesBeforeStall = writesBeforeStall;
    stall(journal::flush);

    assertThat(values(first)).containsExactly("1", "1", "");
    assertThat(values(second)).containsExactly("2", "", "2");

    apply(delete("changed"), put("deleted", "3", Tenure.FOREVER), put("new", "3", Tenure.FOREVER));
    long third = journal.head().order().order();
    assertThat(values(third)).containsExactly("", "3", "3");

    disk.resumed.complete(true);
    long _ = journal.flush();
    assertThat(values(first)).containsExactly("1", "1", "");
    assertThat(values(second)).containsExactly("2", "", "2");
    assertThat(values(third)).containsExactly("", "3", "3");
  }

  /** Of the keys "changed", "deleted" and "new". A missing one is empty. */
  private List<String> values(long order) {
    return Stream.of("changed", "deleted", "new")
        .map(key -> journal.reader().get(Key.of(key), order))
        .map(version -> version == null ? null : version.state().asValue())
        .map(value -> value == null ? "" : new String(value.bytes(), UTF_8))
        .toList();
  }

  private static Command delete(String key) {
    return new Command.Submit(Transaction.blind(List.of(new Operation.Delete(Key.of(key), true))));
  }

  /** Returns when {@code writer} waits for the disk, on another thread. */
  private void stall(Runnable writer) {
    disk.stalls = true;
    Thread.ofPlatform().daemon().start(writer);
    disk.waiting.join();
  }

  private void apply(Command... commands) {
    var _ = journal.apply(journal.head().slot().slot() + 1, Digest.START, List.of(commands), 0);
  }

  private static Command put(String key, String value, Tenure tenure) {
    Operation put = new Operation.Put(Key.of(key), Value.of(value), true, tenure);
    return new Command.Submit(Transaction.blind(List.of(put)));
  }

  private static final class StalledDisk implements StateDatabase {
    private final MemoryDatabase rows = new MemoryDatabase();
    private final CompletableFuture<Boolean> waiting = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private volatile boolean stalls;
    private Runnable onLeaseSeek = () -> {};

    /** Set before the writer starts. */
    private int writesBeforeStall;

    @Override
    public void write(RowBatch batch) {
      if (stalls && writesBeforeStall-- <= 0) {
        waiting.complete(true);
        resumed.join();
      }
      rows.write(batch);
    }

    @Override
    public byte @Nullable [] get(StateFamily family, byte[] row) {
      return rows.get(family, row);
    }

    @Override
    public Cursor cursor(StateFamily family, byte @Nullable [] end) {
      Cursor snapshot = rows.copy().cursor(family, end);
      return (Cursor)
          Proxy.newProxyInstance(
              Cursor.class.getClassLoader(),
              new Class<?>[] {Cursor.class},
              (_, method, arguments) -> {
                if (family == StateFamily.LEASE && method.getName().equals("seek")) {
                  onLeaseSeek.run();
                }
                return method.invoke(snapshot, arguments);
              });
    }

    @Override
    public void dropFiles(StateFamily family, byte[] first, byte[] last) {
      rows.dropFiles(family, first, last);
    }

    @Override
    public void flush() {
      rows.flush();
    }

    @Override
    public long nativeBytes() {
      return rows.nativeBytes();
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
