package dev.ordinal.server.backup;

import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.proto.backup.v1.BackupGrpc;
import dev.ordinal.proto.backup.v1.BackupHold;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.BaseRequest;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.FollowRequest;
import dev.ordinal.proto.backup.v1.TrackReply;
import dev.ordinal.proto.backup.v1.TrackRequest;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.SavedStore;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("store")
class BackupServiceIT {
  private static final TrackRequest HOLD =
      TrackRequest.newBuilder().setName("night").setHold(BackupHold.getDefaultInstance()).build();

  @TempDir private Path folder;
  private TestCluster store;

  @BeforeEach
  void start() {
    store = TestCluster.start(folder, 1);
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private Journal journal() {
    return store.server(1).replica().journal();
  }

  private TrackReply track(TrackRequest request) {
    return BackupGrpc.newBlockingStub(store.channel(1)).withWaitForReady().track(request);
  }

  private void write(int keys, String value) {
    for (int i = 0; i < keys; i++) {
      CommitRequest request = commit(transaction(put("key/" + i, value)));
      // Near its quota, the store refuses writes until it has flushed.
      await()
          .pollInSameThread()
          .ignoreException(StatusRuntimeException.class)
          .until(() -> store.stub(1).commit(request).hasCommitted());
    }
  }

  private void change(ChangeRetentionRequest.Builder request) {
    var _ = RetentionGrpc.newBlockingStub(store.channel(1)).change(request.build());
  }

  private void dropThePast() {
    ChangeRetentionRequest.Builder request = ChangeRetentionRequest.newBuilder();
    request.getChangeBuilder().getMoveFloorBuilder().setOrder(Long.MAX_VALUE);
    change(request);
  }

  private static StatusRuntimeException failure(Runnable call) {
    return catchThrowableOfType(StatusRuntimeException.class, call::run);
  }

  @Test
  void aBaseThatIsReadSlowlyStaysAtItsOrderIdWhileCommitsGoOn() {
    write(40, "a".repeat(250_000));
    SavedStore before = SavedStore.of(store.channel(1));
    Iterator<BasePart> stream = BackupGrpc.newBlockingStub(store.channel(1)).base(SavedStore.BASE);
    List<BasePart> parts = new ArrayList<>(List.of(stream.next()));

    write(41, "changed");
    stream.forEachRemaining(parts::add);

    assertThat(parts.subList(1, parts.size()).equals(before.base().subList(1, parts.size())))
        .as("equal to a base from before the commits")
        .isTrue();
    assertThat(parts).allMatch(part -> part.getSerializedSize() < 1_500_000);
  }

  @Test
  void aHoldAndTheLastBackupSurviveARestart() throws Exception {
    write(2, "first");
    assertThat(metrics()).contains("ordinal_backup_age_seconds NaN");
    TrackRequest.Builder request = HOLD.toBuilder();
    request.getCompletedBuilder().setHistory(journal().head().history()).setOrder(2);
    request.getCompletedBuilder().setCompleteAtMillis(1_000);
    assertThat(track(request.build()).getHeldOrder()).isEqualTo(2);
    SavedStore saved = SavedStore.of(store.channel(1));
    write(3, "second");

    store.stop(1);
    store.start(1);
    int _ = store.awaitLeader();
    dropThePast();
    saved.catchUp(store.channel(1));

    assertThat(saved.end()).isEqualTo(5);
    assertThat(store.status(1).getLastBackupOrder()).isEqualTo(2);
    assertThat(store.status(1).getLastBackupMillis()).isEqualTo(1_000);
    assertThat(metrics())
        .contains("ordinal_backup_order 2.0", "ordinal_backup_held_bytes 465.0")
        .contains("ordinal_backup_followers 1.0")
        .containsPattern("ordinal_backup_age_seconds \\d.\\d+E9");
    var _ = track(TrackRequest.newBuilder().setName("night").setRelease(true).build());
    assertThat(journal().head().retention().holds()).isEmpty();
  }

  @Test
  void everyCallRefusesABackupThatTheStoreDoesNotContinue() throws Exception {
    write(2, "first");
    BaseHeader base = SavedStore.of(store.channel(1)).base().getFirst().getHeader();
    BackupEnd end =
        BackupEnd.newBuilder()
            .setOrder(2)
            .setReachedOrder(2)
            .setJournalDigest(base.getJournalDigest())
            .setTimeMillis(base.getTimeMillis())
            .setSlot(base.getSlot())
            .build();
    var _ = track(HOLD);
    // The end is the last order ID, then within the past, and then the floor.
    for (Runnable step : List.<Runnable>of(() -> {}, () -> write(2, "second"), this::dropThePast)) {
      step.run();
      assertThat(isProved(end)).isTrue();
      assertRefused(end.toBuilder().setReachedOrder(9));
      assertRefused(end.toBuilder().setJournalDigest(ByteString.copyFrom(new byte[32])));
      assertRefused(end.toBuilder().setTimeMillis(1));
      assertRefused(end.toBuilder().setSlot(Long.MAX_VALUE));
    }
    assertRefused(end.toBuilder().setSlot(journal().head().slot().slot()));

    var _ = track(HOLD);
    dropThePast();
    assertThat(isProved(end)).isFalse();
    assertRefused(end.toBuilder().setRecordedOrder(2));
    TrackRequest.Builder withdrawn = HOLD.toBuilder();
    withdrawn.getCompletedBuilder().setHistory(base.getHistory()).setOrder(2);
    var _ = track(withdrawn.build());
    assertThat(isProved(end.toBuilder().setRecordedOrder(2).build())).isTrue();
    assertThat(metrics()).contains("ordinal_backup_age_seconds +Inf");
  }

  private boolean isProved(BackupEnd end) {
    return track(TrackRequest.newBuilder().setName("night").setEnd(end).build()).getProved();
  }

  private void assertRefused(BackupEnd.Builder end) {
    var stub = BackupGrpc.newBlockingStub(store.channel(1));
    List<Runnable> calls =
        List.of(
            () -> track(HOLD.toBuilder().setEnd(end).build()),
            () -> stub.base(BaseRequest.newBuilder().setEnd(end).build()).next(),
            () -> stub.follow(FollowRequest.newBuilder().setEnd(end).build()).next());
    assertThat(calls).map(call -> reason(failure(call))).containsOnly("BACKUP_NOT_CONTINUED");
  }

  private String metrics() throws Exception {
    URI page = URI.create("http://" + store.server(1).metricsAddress() + "/metrics");
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request = HttpRequest.newBuilder(page).build();
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  @Test
  void theHoldOfABackupThatIsTooFarBehindIsReleased() {
    ChangeRetentionRequest.Builder request = ChangeRetentionRequest.newBuilder();
    request.getSetQuotaBuilder().setBytes(SettingsChange.SetQuota.BYTES_MIN);
    change(request);
    var _ = track(HOLD);
    SavedStore saved = SavedStore.of(store.channel(1));
    write(16, "a".repeat(250_000));
    assertThat(journal().head().retention().holds()).map(Hold::name).contains("backup/night");

    write(1, "b".repeat(250_000));

    await().until(() -> journal().head().retention().holds().isEmpty());
    dropThePast();
    assertThat(reason(failure(() -> saved.catchUp(store.channel(1))))).isEqualTo("NOT_RETAINED");
  }

  @Test
  void requestsThatMakeNoSenseAreRefused() {
    TrackRequest.Builder ahead = TrackRequest.newBuilder().setName("night");
    ahead.getCompletedBuilder().setHistory(journal().head().history()).setOrder(9);
    TrackRequest.Builder forever = HOLD.toBuilder();
    forever.getHoldBuilder().setLeaseMillis(-1);
    FollowRequest future = FollowRequest.newBuilder().setAfterOrder(9).build();
    List<Runnable> calls =
        List.of(
            () -> track(HOLD.toBuilder().setName("").build()),
            () -> track(HOLD.toBuilder().setRelease(true).build()),
            () -> track(forever.build()),
            () -> track(ahead.build()),
            () -> BackupGrpc.newBlockingStub(store.channel(1)).follow(future).next());

    assertThat(calls)
        .map(call -> reason(failure(call)))
        .containsExactly("MALFORMED", "MALFORMED", "LIMIT_EXCEEDED", "BEYOND_HEAD", "BEYOND_HEAD");
  }

  @Test
  void onlyAnAdministratorSavesAndAFollowerStopsWhenItIsNoneAnyMore() {
    TokenMint mint = new TokenMint("first");
    AccessChanges.add(
        store.channel(1),
        List.of(
            mint.rule(),
            AccessChanges.grant("readers", Right.READ, ""),
            AccessChanges.member("readers", "ann"),
            AccessChanges.member("root", "bob")));
    AccessChanges.add(store.channel(1), AccessChanges.administeredBy("admin"));
    Channel ann = mint.as("ann", store.channel(1));
    FollowRequest all = FollowRequest.getDefaultInstance();
    Iterator<ChangeBatch> bobs =
        BackupGrpc.newBlockingStub(mint.as("bob", store.channel(1))).follow(all);
    assertThat(bobs.next().getLastOrder()).isPositive();

    AccessChanges.remove(mint.as("admin", store.channel(1)), AccessChanges.member("root", "bob"));

    List<Runnable> calls =
        List.of(
            () -> SavedStore.of(ann),
            () -> BackupGrpc.newBlockingStub(ann).follow(all).next(),
            () -> BackupGrpc.newBlockingStub(ann).track(HOLD),
            () -> bobs.forEachRemaining(_ -> {}));
    assertThat(calls)
        .map(call -> failure(call).getStatus().getCode())
        .containsOnly(Status.Code.PERMISSION_DENIED);
  }

  @Test
  void aProgramIsShownNoLevelThatItCannotRestoreAndATooOldOneIsRefused() {
    var stub = BackupGrpc.newBlockingStub(store.channel(1));
    BaseRequest.Builder request = BaseRequest.newBuilder();
    SavedStore saved = new SavedStore(new ArrayList<>(), new ArrayList<>());
    stub.base(request.setKnownFeatureLevel(FeatureLevel.V0_9.number()).build())
        .forEachRemaining(saved.base()::add);
    var _ = store.stub(1).commit(commit(transaction(Requests.createPool("pool", "cpu=2"))));
    saved.catchUp(store.channel(1));

    assertThat(saved.header().getSettings().getFeatureLevel())
        .isEqualTo(FeatureLevel.V0_9.number());
    assertThat(restored(saved).rows()).isEqualTo(LogicalState.of(journal()).rows());
    request.setKnownFeatureLevel(FeatureLevel.V0_8.number());
    assertThat(reason(failure(() -> stub.base(request.build()).next())))
        .isEqualTo("BACKUP_PROGRAM_TOO_OLD");
  }

  private LogicalState restored(SavedStore saved) {
    Path dir = folder.resolve("restored");
    var _ =
        saved.restore(
            new RestorePlan(
                UUID.randomUUID(),
                store.members(),
                Map.of(1, dir),
                null,
                saved.end(),
                saved.end()));
    return LogicalState.in(dir, 1);
  }
}
