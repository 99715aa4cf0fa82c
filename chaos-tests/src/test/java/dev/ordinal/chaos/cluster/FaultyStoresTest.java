package dev.ordinal.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.MemoryLog;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.FlushPolicy;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultyStoresTest {
  private final MemoryLog disk = new MemoryLog(Configuration.ofMajorities(1, List.of(1)));
  private FaultNote note;
  private LogStore log;
  private StateStore state;

  @BeforeEach
  void open(@TempDir Path folder) {
    note = FaultNote.beside(folder.resolve("node-1"));
    FaultyStores stores = new FaultyStores(note);
    log = stores.log(disk);
    Path dir = folder.resolve("state");
    RocksStateStore.format(dir, 1, Head.initial(1, Horizon.Limits.SMALL));
    state =
        stores.state(
            RocksStateStore.open(dir, new StateOwner(1, 1), StateMemory.SMALL, stores::database));
  }

  @AfterEach
  void close() {
    state.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"STATE", "STATE_SUPERSEDED", "STATE_NEWEST", "STATE_FLUSH"})
  void aFaultAtARareWriteStrikesLongBeforeAFlushIsDue(DiskWrite step) {
    Operation put = new Operation.Put(Key.of("k"), Value.of("v"), true, Tenure.FOREVER);
    Command command = new Command.Submit(Transaction.blind(List.of(put)), 0);
    CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
    FlushPolicy never = new FlushPolicy(Long.MAX_VALUE, Duration.ofDays(1));
    try (Journal journal = Journal.open(state, never, failure::complete)) {
      List<Command> twice = List.of(command, command);
      assertThat(journal.apply(1, Digest.START, twice, 0)).hasSize(2);
      note.write(DiskFault.FAILED_WRITE, step);
      assertThat(failure).succeedsWithin(Duration.ofMinutes(1)).isInstanceOf(StorageFailure.class);
    }
    assertThat(note.struck()).isOne();
  }

  @Test
  void aFullDiskTakesNothingUntilItIsMended() {
    note.write(DiskFault.FULL, DiskWrite.LOG);
    assertThatThrownBy(() -> promise(1)).isInstanceOf(LogFailure.class);
    assertThatThrownBy(() -> promise(1)).isInstanceOf(LogFailure.class);
    assertThat(promised()).isZero();
    assertThat(note.struck()).isEqualTo(2);

    note.erase();
    promise(1);
    assertThat(promised()).isEqualTo(1);
  }

  @Test
  void aFailedWriteLeavesNothingAndAFailedSyncAll() {
    note.write(DiskFault.FAILED_WRITE, DiskWrite.LOG);
    assertThatThrownBy(() -> promise(1)).isInstanceOf(LogFailure.class);
    assertThat(promised()).isZero();

    note.write(DiskFault.FAILED_SYNC, DiskWrite.LOG);
    assertThatThrownBy(() -> promise(1)).isInstanceOf(LogFailure.class);
    assertThat(promised()).isEqualTo(1);

    promise(2);
    assertThat(promised()).isEqualTo(2);
    assertThat(note.struck()).isEqualTo(2);
  }

  @Test
  void aFaultStrikesOnlyTheWriteThatItIsMeantFor() {
    note.write(DiskFault.FAILED_WRITE, DiskWrite.LOG_CUT);
    promise(1);
    assertThat(state.flush()).isZero();
    LogChange cut = new LogChange.RaiseBase(new LogPoint(7, EntryHash.START));
    assertThatThrownBy(() -> log.write(2, List.of(cut))).isInstanceOf(LogFailure.class);

    note.write(DiskFault.FAILED_WRITE, DiskWrite.STATE_FLUSH);
    log.write(2, List.of(cut));
    assertThatThrownBy(state::flush).isInstanceOf(StorageFailure.class);
    assertThat(log.base().slot()).isEqualTo(7);
  }

  /** The group has the number of the round. */
  private void promise(long round) {
    log.write(round, List.of(new LogChange.SetBallots(new Ballot(1, round, 1), Ballot.NONE)));
  }

  /** The round that the disk knows, 0 for none. */
  private long promised() {
    return disk.open() instanceof Opened.Clean(LogStore _, var image)
        ? image.promised().round()
        : -1;
  }
}
