package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.AccessChanges.add;
import static dev.ordinal.server.testing.AccessChanges.grant;
import static dev.ordinal.server.testing.AccessChanges.member;
import static dev.ordinal.server.testing.Requests.allocate;
import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.createPool;
import static dev.ordinal.server.testing.Requests.setCapacity;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.store.v1.ChangePool;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.Delete;
import dev.ordinal.proto.store.v1.DeleteHolders;
import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.QueryOutcomeRequest;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.Reallocate;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Violation;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A team may allocate from a quota, and learns nothing of the other rows that hold it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PoolRightsTest {
  private static final Range OWN =
      Range.newBuilder().setStart(bytes("team/")).setEnd(bytes("team0")).build();

  private final TokenMint mint = new TokenMint("first");
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    add(
        cluster.channel(1),
        List.of(
            mint.rule(),
            member("team", "team"),
            grant("team", Right.WRITE, "team/"),
            grant("team", Right.ALLOCATE, "quota")));
    add(cluster.channel(1), AccessChanges.administeredBy("admin"));
    write(
        "admin",
        createPool("quota", "cpu=4"),
        createPool("team/node", "cpu=8"),
        allocate("secret", "cpu=1", "team/node"),
        allocate("team/a", "cpu=1", "team/node"),
        allocate("team/b", "cpu=1", "team/node"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void theRightToAllocateNeitherChangesAPoolNorForces() {
    Operation.Builder forced = allocate("team/c", "cpu=9", "quota").toBuilder();
    forced.getAllocateBuilder().getDemandsBuilder(0).setForced(true);
    Operation forcedMove =
        on("team/c")
            .setReallocate(Reallocate.newBuilder().addDemands(forced.getAllocate().getDemands(0)))
            .build();
    Operation open = on("quota").setChangePool(ChangePool.newBuilder().setClosed(false)).build();
    Operation label = Requests.labelPool("quota", "tier", "gold");

    write("team", allocate("team/c", "cpu=4", "quota"));

    assertThat(List.of(forced.build(), forcedMove, open, label, setCapacity("quota", "cpu", 400)))
        .allSatisfy(each ->
            assertThatThrownBy(() -> write("team", each))
                .hasMessageContainingAll("PERMISSION_DENIED", "write quota"));
    write("admin", forcedMove);
  }

  @Test
  void theRightToAllocateReservesAndTakesNames() {
    Operation.Builder reservation = allocate("team/waits", "cpu=4", "quota").toBuilder();
    reservation.getAllocateBuilder().getDemandsBuilder(0).setReserving(true);
    reservation.getAllocateBuilder().getPutBuilder().setTtlMillis(60_000);

    write("team", reservation.build(), name("quota/port"));
    write("team", on("team/waits").setDelete(Delete.getDefaultInstance()).build());

    assertThatThrownBy(() -> write("team", name("port")))
        .hasMessageContaining("allocate from port");
    assertThatThrownBy(() -> write("admin", name("ordinal.access/rule/name")))
        .hasMessageContaining("ordinal.access/");
  }

  private static Operation name(String key) {
    Operation.Builder holder = allocate("team/named", "", key).toBuilder();
    holder.getAllocateBuilder().getDemandsBuilder(0).setExclusive(true);
    return holder.build();
  }

  @Test
  void aPartialMoveNeedsNoRightOnWhatItKeeps() {
    write("admin", createPool("budget", "cpu=1"), allocate("team/moved", "cpu=1", "budget"));
    Operation.Builder move = on("team/moved");
    move.getReallocateBuilder().getReplacedBuilder().setStart(OWN.getStart()).setEnd(OWN.getEnd());
    move.getReallocateBuilder().addDemandsBuilder().setAmounts("cpu=1").addPools(bytes("team/to"));

    write("team", createPool("team/to", "cpu=1"), move.build());

    assertThatThrownBy(() -> write("admin", allocate("other", "cpu=1", "budget")))
        .hasMessageContaining("none is free in budget");
  }

  @Test
  void deletingHoldersNeedsTheRightToWriteTheirRange() {
    Operation.Builder clear = on("team/other").setDeleteHolders(DeleteHolders.getDefaultInstance());
    assertThatThrownBy(() -> write("team", clear.build())).hasMessageContaining("write all keys");

    clear.getDeleteHoldersBuilder().setStart(OWN.getStart()).setEnd(OWN.getEnd());
    write("team", clear.build());
  }

  @Test
  void everyReplyNamesOnlyTheHoldersThatTheCallerMayRead() throws Exception {
    OpenSessionRequest.Builder open = OpenSessionRequest.newBuilder();
    open.getSessionBuilder().setTtlMillis(3_600_000);
    long session = as("team").openSession(open.build()).getSession();
    Operation delete = on("team/node").setDelete(Delete.getDefaultInstance()).build();
    var refused = transaction(delete).setSession(session).setSequence(1);

    var error =
        catchThrowableOfType(
            StatusRuntimeException.class, () -> as("team").commit(commit(refused)));
    var stored =
        as("team")
            .queryOutcome(
                QueryOutcomeRequest.newBuilder().setSession(session).setSequence(1).build());
    var stream = StoreGrpc.newBlockingV2Stub(as("team").getChannel()).commitStream();
    assertThat(stream.read().getCredit()).isPositive();
    stream.write(
        CommitFrame.newBuilder()
            .addTransactions(TaggedTransaction.newBuilder().setTransaction(refused))
            .build());
    stream.halfClose();

    assertThat(
            List.<Object>of(error, Requests.detail(error, Violation.class), stored, stream.read()))
        .allSatisfy(reply ->
            assertThat(reply.toString()).contains("team/a, team/b").doesNotContain("secret"));
    assertThatThrownBy(() -> write("admin", delete)).hasMessageContaining("secret, team/a, team/b");
  }

  @Test
  void holdersComeInPages() {
    ReadReply first = as("team").listHolders(holders().setLimit(1).build());
    ReadReply rest =
        as("team").listHolders(holders().setContinuation(first.getContinuation()).build());

    assertThat(keys(first)).containsExactly("team/a");
    assertThat(keys(rest)).containsExactly("team/b");
    assertThat(rest.hasContinuation()).isFalse();
  }

  @Test
  void aContinuationNeverLeavesItsRange() {
    ReadReply listed = as("team").listHolders(holders().setContinuation(bytes("a")).build());
    ReadRequest.Builder scan = ReadRequest.newBuilder().setRange(OWN).setAt(listed.getOrder());

    assertThat(keys(listed)).containsExactly("team/a", "team/b");
    assertThat(keys(as("team").read(scan.setContinuation(bytes("a")).build())))
        .startsWith("team/a");
    assertThat(keys(as("team").read(scan.setContinuation(bytes("z")).build()))).isEmpty();
  }

  private static ListHoldersRequest.Builder holders() {
    return ListHoldersRequest.newBuilder().setPool(bytes("team/node")).setRange(OWN);
  }

  private static List<String> keys(ReadReply page) {
    return page.getRowsList().stream().map(row -> row.getKey().toStringUtf8()).toList();
  }

  private static Operation.Builder on(String key) {
    return Operation.newBuilder().setKey(bytes(key));
  }

  private StoreGrpc.StoreBlockingStub as(String identity) {
    return StoreGrpc.newBlockingStub(mint.as(identity, cluster.channel(1)));
  }

  private void write(String identity, Operation... operations) {
    assertThat(as(identity).commit(commit(transaction(operations))).hasCommitted()).isTrue();
  }
}
