package dev.ordinal.server.backup;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.RowList;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.Row;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.RestoredFolder;
import dev.ordinal.server.data.UnsafeRecovery;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.testing.SavedStore;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A store is saved while it changes, and is then lost. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("backup")
class RestoreIT {
  private static final long SEED = Long.getLong("ordinal.seed", 1);
  private static final Members TWO = Members.parse("1=a:1/a:2,2=b:1/b:2");

  /** The last state that each order ID had while it was the newest. */
  private final NavigableMap<Long, LogicalState> states = new TreeMap<>();

  private SavedStore saved;
  private SavedStore newest;
  private long lostSession;

  @BeforeAll
  void saveAStore(@TempDir Path folder) {
    try (TestCluster source = TestCluster.start(folder, 2)) {
      int leader = source.awaitLeader();
      Journal journal = source.server(leader).replica().journal();
      MixedWorkload workload = new MixedWorkload(source.channel(leader), SEED);
      for (int i = 0; i < 5; i++) {
        workload.commit(put("large/" + i, "y".repeat(250_000)));
      }
      for (int step = 0; step < 120; step++) {
        workload.step();
        states.put(journal.head().order().order(), LogicalState.of(journal));
        if (step == 24) {
          saved = SavedStore.of(source.channel(3 - leader));
        } else if (step > 24 && step % 18 == 0) {
          saved.catchUp(source.channel(1 + step / 18 % 2));
        }
      }
      Operation.Builder leased = put("leased", "").toBuilder();
      leased.getPutBuilder().setLease(1);
      workload.commit(leased.build());
      workload.grant(4_711);
      states.put(journal.head().order().order(), LogicalState.of(journal));
      saved.catchUp(source.channel(leader));
      newest = SavedStore.of(source.channel(leader));
      var open = OpenSessionRequest.newBuilder();
      open.getSessionBuilder().setTtlMillis(60_000).setNonce(7);
      lostSession = source.stub(leader).openSession(open.build()).getSession();
    }
  }

  private RestorePlan plan(Map<Integer, Path> folders, long order) {
    return new RestorePlan(UUID.randomUUID(), TWO, folders, null, order, saved.end());
  }

  @Test
  void restoresToTenRandomOrderIdsEqualTheStatesThatWereCurrent(@TempDir Path folder) {
    long first = saved.header().getOrder();
    List<Long> orders = new ArrayList<>(List.of(first, saved.end()));
    new Random(SEED).longs(10, first, saved.end()).forEach(orders::add);
    for (long order : orders) {
      RestoredStore store = saved.restore(plan(Map.of(1, folder), order));

      LogicalState restored = LogicalState.in(folder, 1);
      assertThat(restored)
          .as("order ID %d, -Dordinal.seed=%d", order, SEED)
          .isEqualTo(states.get(order));
      assertThat(store.firstOrder()).isEqualTo(saved.end() + Beginnings.ORDER_MARGIN);
      assertThat(store.rows()).isEqualTo(restored.rows().size());
    }
  }

  @Test
  void restoresAndRecoveriesKeepTheStateAndEachBeginsAboveAllBefore(@TempDir Path folder) {
    Path first = folder.resolve("first");
    long restored = restoreAboveNow(first);
    var _ = new UnsafeRecovery(first).run();
    assertThat(LogicalState.in(first, 1)).isEqualTo(states.get(saved.end()));
    StateOwner owner = Formatting.owner(DataDirectory.identify(first));
    long recovered = RocksStateStore.label(first.resolve("state"), owner).order().order();

    assertThat(List.of(saved.end(), restored, recovered, restoreAboveNow(folder.resolve("again"))))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  private long restoreAboveNow(Path dir) {
    try (Restore restore = new Restore(plan(Map.of(1, dir), saved.end()).withoutMargin())) {
      saved.feed(restore);
      return restore.finishAbove(Restore.aboveNow(saved.end())).firstOrder();
    }
  }

  @Test
  void aScratchStateHasTheDigestOfTheSourceEvenIfBatchesRepeat(@TempDir Path folder) {
    try (ScratchState state = new ScratchState(folder, saved.end())) {
      saved.feed(state);
      saved.batches().forEach(state::add);

      assertThat(state.digest()).isEqualTo(newest.digest()).isNotEqualTo(saved.digest());
      List<ByteString> keys = new ArrayList<>();
      state.scan(bytes("large/").toByteArray(), row -> keys.add(row.getKey()));
      assertThat(keys).hasSize(5).startsWith(bytes("large/0"));
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void nodesThatAreRestoredToDifferentMomentsBeginDifferentHashChains(@TempDir Path folder) {
    UUID cluster = UUID.randomUUID();
    StateOwner owner = Formatting.owner(Formatting.founderIdentity(cluster, 1, TWO));
    List<Head> heads = new ArrayList<>();
    for (long order : List.of(saved.end(), saved.end(), saved.end() - 1)) {
      var _ =
          saved.restore(new RestorePlan(cluster, TWO, Map.of(1, folder), null, order, saved.end()));
      heads.add(RocksStateStore.inspect(folder.resolve("state"), owner));
    }

    assertThat(heads.get(1)).isEqualTo(heads.get(0));
    assertThat(heads.get(2).slot().entryHash()).isNotEqualTo(heads.get(0).slot().entryHash());
  }

  @Test
  void theCertificateNamesOfTheLostMembersAreDropped(@TempDir Path folder) {
    Row.Builder name = Row.newBuilder().setKey(bytes("ordinal.access/rule/node/member/1"));
    RowList rows =
        RowList.newBuilder().addRows(name.setValue(bytes("old")).setModifiedAt(1)).build();
    List<BasePart> base = new ArrayList<>(newest.base());
    base.add(1, BasePart.newBuilder().setRows(rows.toByteString()).build());

    var _ = new SavedStore(base, List.of()).restore(plan(Map.of(1, folder), saved.end()));

    assertThat(LogicalState.in(folder, 1)).isEqualTo(states.lastEntry().getValue());
  }

  @Test
  void aBackupThatIsIncompleteOrChangedIsRefused(@TempDir Path folder) {
    List<BasePart> base = saved.base();
    List<ChangeBatch> batches = saved.batches();
    List<BasePart> fewerRows = new ArrayList<>(base);
    fewerRows.remove(base.size() - 2);
    ChangeBatch first = batches.getFirst();
    byte[] flipped = first.getChanges().toByteArray();
    flipped[flipped.length / 2] ^= 1;
    Map<String, SavedStore> broken =
        Map.of(
            "its end is missing", new SavedStore(base.subList(0, base.size() - 1), batches),
            "a part is missing", new SavedStore(fewerRows, batches),
            "has a gap", new SavedStore(base, batches.subList(1, batches.size())),
            "the backup ends at", new SavedStore(base, List.of(first)),
            "are of history",
                new SavedStore(base, List.of(first.toBuilder().setHistory(2).build())),
            "does not match its digest",
                new SavedStore(
                    base,
                    List.of(first.toBuilder().setChanges(ByteString.copyFrom(flipped)).build())));
    broken.forEach((complaint, backup) -> {
      assertThatThrownBy(() -> backup.restore(plan(Map.of(1, folder), saved.end())))
          .isInstanceOf(BackupRefused.class)
          .hasMessageContaining(complaint);
      assertThatThrownBy(() -> RestoredFolder.adopt(folder)).hasMessageContaining("not finished");
    });
  }

  @Test
  void aRestoreTakesNoDirectoryThatIsInUseAndNotTheOldClusterId(@TempDir Path folder) {
    RestorePlan plan = plan(Map.of(1, folder), saved.end());
    try (Restore _ = new Restore(plan)) {
      assertThatThrownBy(() -> new Restore(plan)).hasMessageContaining("another restore");
    }
    UUID old = UUID.fromString(saved.header().getCluster());
    assertThatThrownBy(() ->
            saved.restore(
                new RestorePlan(old, TWO, plan.folders(), null, plan.order(), plan.order())))
        .hasMessageContaining("choose a new UUID");

    var _ = saved.restore(plan);
    RestoredFolder.adopt(folder);

    assertThatThrownBy(() -> new Restore(plan)).hasMessageContaining("use an empty directory");
    assertThat(LogicalState.in(folder, 1)).isEqualTo(states.lastEntry().getValue());
  }

  @Test
  void aRestoreErasesNothingThatItDidNotMake(@TempDir Path folder) throws IOException {
    RestorePlan plan = plan(Map.of(1, folder), saved.end());
    List<Path> own = List.of(folder.resolve("restore"), folder.resolve("log"));
    for (Path file : own) {
      Files.writeString(file, "the operator's");
    }
    assertThatThrownBy(() -> new Restore(plan)).hasMessageContaining("it holds 'log'");
    for (Path file : own) {
      Files.delete(file);
    }

    try (Restore _ = new Restore(plan)) {
      Files.writeString(folder.resolve("key"), "the operator's");
    }

    assertThatThrownBy(() -> new Restore(plan)).hasMessageContaining("it holds 'key'");
    assertThat(folder.resolve("key")).hasContent("the operator's");
  }

  @Test
  void noServerStartsWhileARestoreHasTheDirectory(@TempDir Path folder) {
    try (Restore restore = new Restore(plan(Map.of(1, folder), saved.end()))) {
      saved.feed(restore);
      var _ = restore.finish();

      assertThatThrownBy(() -> RestoredFolder.adopt(folder)).hasMessageContaining("is writing");
    }
    RestoredFolder.adopt(folder);
  }

  /** A copy of the directories after a step is what a kill at that point leaves. */
  @Test
  void aRestoreThatIsKilledAtAnyStepStartsNoPartialStoreAndCanBeRepeated(@TempDir Path folder) {
    Path live = folder.resolve("live");
    var _ = saved.restore(plan(nodesIn(live), saved.header().getOrder()));
    List<Path> kills = new ArrayList<>();
    Runnable kill = () -> kills.add(copy(live, folder.resolve("kill-" + kills.size())));
    try (Restore restore = new Restore(plan(nodesIn(live), saved.end()), kill)) {
      saved.feed(restore);
      var _ = restore.finish();
    }

    assertThat(kills).hasSizeGreaterThan(15);
    for (Path killed : kills) {
      nodesIn(copy(killed, folder.resolve("started"))).forEach(this::startsWholeOrNotAtAll);
      var _ = saved.restore(plan(nodesIn(killed), saved.end()));
      nodesIn(killed)
          .forEach((node, dir) ->
              assertThat(LogicalState.in(dir, node)).isEqualTo(states.lastEntry().getValue()));
    }
  }

  private void startsWholeOrNotAtAll(int node, Path dir) {
    try {
      RestoredFolder.adopt(dir);
    } catch (ConfigRefused unfinished) {
      assertThatThrownBy(() -> Formatting.founder(dir, UUID.randomUUID(), node, TWO, Profile.SMALL))
          .hasMessage(unfinished.getMessage());
      return;
    }
    assertThat(LogicalState.in(dir, node))
        .isIn(states.get(saved.header().getOrder()), states.lastEntry().getValue());
  }

  private static Map<Integer, Path> nodesIn(Path folder) {
    return Map.of(1, folder.resolve("node-1"), 2, folder.resolve("node-2"));
  }

  private static Path copy(Path from, Path to) {
    try (Stream<Path> files = Files.walk(from)) {
      Folders.delete(to);
      for (Path file : files.toList()) {
        copyIfPresent(file, to.resolve(from.relativize(file).toString()));
      }
      return to;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copyIfPresent(Path file, Path copy) throws IOException {
    try {
      Files.copy(file, copy);
    } catch (NoSuchFileException deletedByRocksDb) {
      assertThat(file).doesNotExist();
    }
  }

  @Test
  void nodesThatAreRestoredSeparatelyFormAStoreWithANewHistory(@TempDir Path folder)
      throws IOException {
    long first = saved.end() + Beginnings.ORDER_MARGIN;
    try (TestCluster store = TestCluster.startOn(folder, 3, this::restoreEachNode)) {
      int leader = store.awaitLeader();
      Journal journal = store.server(leader).replica().journal();
      assertThat(LogicalState.of(journal)).isEqualTo(states.lastEntry().getValue());
      assertThat(journal.head().history()).isNotEqualTo(saved.header().getHistory());
      refusesWhatClientsOfTheLostStoreSend(store, leader);

      LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setLease(1).build();
      assertThat(LeaseGrpc.newBlockingStub(store.channel(leader)).revoke(revoke).getOrder())
          .isEqualTo(first + 1);
      assertThat(SavedStore.of(store.channel(leader)).header().getOrder()).isEqualTo(first + 1);

      int wiped = store.aFollower();
      store.stop(wiped);
      Folders.delete(store.dir(wiped));
      Formatting.newcomer(store.dir(wiped), store.id(), null, wiped, Profile.SMALL);
      store.join(wiped, leader);
      Head.OrderTip last = journal.head().order();
      await().until(() -> store.server(wiped).replica().journal().head().order().equals(last));
      assertThat(LogicalState.of(store.server(wiped).replica().journal()))
          .isEqualTo(LogicalState.of(journal));
    }
  }

  private void restoreEachNode(TestCluster store) {
    for (int node : store.members().nodes()) {
      Map<Integer, Path> own = Map.of(node, store.dir(node));
      var _ =
          saved.restore(
              new RestorePlan(store.id(), store.members(), own, null, saved.end(), saved.end()));
    }
  }

  private void refusesWhatClientsOfTheLostStoreSend(TestCluster store, int leader) {
    CommitRequest inSession =
        commit(transaction(put("late", "")).setSession(lostSession).setSequence(1));
    CommitRequest afterRead =
        commit(
            transaction(put("late", ""))
                .setHistory(saved.header().getHistory())
                .setReadOrder(saved.end()));
    ReadRequest read =
        ReadRequest.newBuilder().addKeys(bytes("counter")).setAt(saved.end()).build();
    List<Runnable> calls =
        List.of(
            () -> store.stub(leader).commit(inSession),
            () -> store.stub(leader).commit(afterRead),
            () -> store.stub(leader).read(read),
            () -> new SavedStore(saved.base(), new ArrayList<>()).catchUp(store.channel(leader)));
    assertThat(calls)
        .map(call -> reason(catchThrowableOfType(StatusRuntimeException.class, call::run)))
        .containsExactly("SESSION_UNKNOWN", "NOT_RETAINED", "NOT_RETAINED", "NOT_RETAINED");
  }
}
