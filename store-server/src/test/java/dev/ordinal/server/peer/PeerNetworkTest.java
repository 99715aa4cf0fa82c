package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.common.ListenFailure;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.driver.PeerTransport;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.membership.NodePolicy;
import dev.ordinal.server.membership.Roster;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two replicas on loopback, and what gets through between them. */
class PeerNetworkTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final PeerIdentity.Disk DISK = disk(new UUID(8, 8), 5);
  private static final HostPort ANY = new HostPort("127.0.0.1", 0);
  private static final HostPort NOWHERE = new HostPort("127.0.0.1", 1);
  private static final HostPort UNDIALLABLE = new HostPort("node_4", 7101);

  /** Another one for each wait, as copies of earlier ones can still arrive. */
  private static final AtomicLong MARKS = new AtomicLong(4_711);

  @TempDir private Path dir;

  private final EventLoops loops = new EventLoops("test", 1);
  private final Deque<AutoCloseable> open = new ArrayDeque<>(List.of(loops));
  private final Inbox inboxOfOne = new Inbox();
  private final Inbox inboxOfTwo = new Inbox();
  private final Queue<String> doubts = new ConcurrentLinkedQueue<>();
  private final Queue<Long> states = new ConcurrentLinkedQueue<>();
  private final PeerNetwork.Watch watch =
      new PeerNetwork.Watch() {
        @Override
        public void diskOf(int node, DiskReport report) {}

        @Override
        public void reportedStale(String why) {
          doubts.add(why);
        }

        @Override
        public void refusedIn(UUID history) {}

        @Override
        public void stateOf(int node, long slot, Digest digest) {
          states.add(slot);
        }
      };

  @AfterEach
  void closeAll() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  @Test
  void messagesArriveInTheOrderOfTheirLane() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork one = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    awaitConnected(one, inboxOfTwo);

    List<Message> sent = new ArrayList<>();
    for (long slot = 1; slot <= Outbox.FRAMES_MAX; slot++) {
      sent.add(accept(slot, 1_000));
    }
    sent.forEach(message -> one.send(2, message));

    await().until(() -> inboxOfTwo.has(sent.getLast()));
    assertThat(inboxOfTwo.messages).containsSubsequence(sent);
  }

  @Test
  void peersHearWhatStateTheOthersHave() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork one = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    awaitConnected(one, inboxOfTwo);
    one.broadcastDigest(64, Digest.START);
    await().until(() -> states.contains(64L));
  }

  @Test
  void bigEntriesDoNotHoldUpHeartbeats() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork one = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    awaitConnected(one, inboxOfTwo);
    Message heartbeat = new Message.Heartbeat(new Ballot(1, 1, 1), 7, 7, 7, 7);

    one.send(2, accept(1, 20 << 20));
    one.send(2, heartbeat);

    await().until(() -> inboxOfTwo.has(heartbeat) && inboxOfTwo.has(accept(1, 20 << 20)));
  }

  @Test
  void whatAPeerThatDoesNotReadCannotTakeIsDropped() {
    Outbox outbox = new Outbox();
    for (int i = 0; i < Outbox.FRAMES_MAX; i++) {
      assertThat(outbox.offer(frame(new Message.Want(i, false, 1)))).isTrue();
    }
    assertThat(outbox.offer(frame(new Message.Want(99, false, 1)))).isFalse();
    outbox.clear();
    assertThat(outbox.offer(frame(accept(1, 9 << 20)))).isTrue();
    assertThat(outbox.offer(frame(new Message.Want(1, false, 1)))).isFalse();
  }

  @Test
  void aPeerThatComesBackIsFoundAgain() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    HostPort address = two.listening();
    PeerNetwork one = network(identity(1), ANY, Map.of(2, address), inboxOfOne);
    awaitConnected(one, inboxOfTwo);

    open.remove(two);
    two.close();
    await().until(() -> inboxOfOne.lost.contains(2));

    Inbox again = new Inbox();
    network(identity(2), address, Map.of(1, NOWHERE), again);
    awaitConnected(one, again);
  }

  @Test
  void aMemberThatCannotBeDialledKeepsNobodyElseFromIt() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    Map<Integer, HostPort> peers = Map.of(1, UNDIALLABLE, 2, two.listening());
    PeerNetwork three = network(identity(3), ANY, peers, inboxOfOne);
    awaitConnected(three, inboxOfTwo);
  }

  @Test
  void aNewNodeThatNobodyCouldDialIsTurnedAway() {
    PeerIdentity there = new PeerIdentity(CLUSTER, new UUID(2, 2), 4, DISK, at(UNDIALLABLE));
    PeerDirectory strangers = new PeerDirectory(identity(2), "", Configuration.NONE);
    assertThat(Objects.requireNonNull(strangers.flawOf(there.hello(2, Lane.CONTROL))).why())
        .isEqualTo(
            "advertises 'node_4:7101', which others cannot dial: start it with another"
                + " --address");

    PeerDirectory members =
        new PeerDirectory(identity(2), "", configuration(Map.of(1, UNDIALLABLE)));
    PeerIdentity member = new PeerIdentity(CLUSTER, new UUID(2, 2), 1, DISK, at(UNDIALLABLE));
    assertThat(members.flawOf(member.hello(2, Lane.CONTROL))).isNull();
  }

  @Test
  void aPeerOfAnotherClusterIsRefused() {
    PeerIdentity stranger = new PeerIdentity(new UUID(6, 6), new UUID(2, 2), 1, DISK, at(NOWHERE));
    assertThat(identity(2).refusalOf(stranger.hello(2, Lane.LOG)))
        .isEqualTo(
            "belongs to cluster 00000000-0000-0006-0000-000000000006,"
                + " node 2 to cluster 00000000-0000-0001-0000-000000000001");

    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork one = network(stranger, ANY, Map.of(2, two.listening()), inboxOfOne);
    PeerNetwork friend = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    one.send(2, new Message.Want(666, false, 1));
    awaitConnected(friend, inboxOfTwo);
    assertThat(inboxOfTwo.has(new Message.Want(666, false, 1))).isFalse();
    await().until(() -> one.refusal() != null);
    assertThat(one.refusal()).startsWith("refused by node 2: this node belongs to cluster");
    assertThat(friend.refusal()).isNull();
  }

  @Test
  void helloComparesEverythingThatMustBeEqual() {
    PeerIdentity two = identity(2);
    assertThat(two.refusalOf(identity(1).hello(2, Lane.LOG))).isNull();
    assertThat(two.refusalOf(identity(1).hello(3, Lane.LOG))).contains("looks for node 3");
    assertThat(two.refusalOf(identity(1).hello(PeerIdentity.ANYBODY, Lane.LOG))).isNull();
    PeerIdentity restored = new PeerIdentity(CLUSTER, new UUID(3, 3), 1, DISK, at(NOWHERE));
    assertThat(two.refusalOf(restored.hello(2, Lane.CONTROL))).contains("is in history");
    PeerIdentity.Disk large =
        new PeerIdentity.Disk(new UUID(8, 8), List.of(new Boot(5, 5)), "large");
    assertThat(two.refusalOf(identity(1, large).hello(2, Lane.CONTROL)))
        .isEqualTo(
            "was formatted with profile large, node 2 with profile small: format it like the"
                + " others");
    assertThat(two.refusalOf(identity(1).hello(2, Lane.LOG).toBuilder().setVersionLow(99).build()))
        .contains("speaks peer protocol 99");
  }

  @Test
  void aPeerBelowTheOldestServedLevelIsToldHowToUpgrade() {
    Hello.Builder hello = identity(1).hello(2, Lane.LOG).toBuilder().setVersionLow(8);
    assertThat(identity(2).refusalOf(hello.setVersionHigh(14).build())).isNull();
    assertThat(identity(2).refusalOf(hello.setVersionHigh(13).build()))
        .contains("older than 0.9", "upgrade them together", "to 0.9 first");
    assertThat(identity(2).hello(1, Lane.LOG).getVersionLow()).as("what 0.8 refuses").isEqualTo(14);
  }

  @Test
  void aPeerIsRefusedFromTheProposalOfALevelThatItLacks() {
    RequiredLevel required = new RequiredLevel(() -> FeatureLevel.V0_1);
    PeerIdentity two =
        new PeerIdentity(CLUSTER, new UUID(2, 2), 2, DISK, at(NOWHERE), required, "");
    Hello old = identity(1).hello(2, Lane.LOG).toBuilder().setVersionHigh(14).build();

    Runnable failed = required.hold(FeatureLevel.V0_10);
    assertThat(two.refusalOf(old)).contains("runs version 0.9", "start a newer version");
    failed.run();
    assertThat(two.refusalOf(old)).isNull();
  }

  @Test
  void aNodeThatComesBackWithoutItsVotesIsRefused() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork one = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    awaitConnected(one, inboxOfTwo);
    open.remove(one);
    one.close();

    PeerIdentity copy = identity(1, disk(DISK.incarnation(), 4));
    PeerNetwork older = network(copy, ANY, Map.of(2, two.listening()), inboxOfOne);
    await().until(() -> !doubts.isEmpty());
    assertThat(doubts.peek()).startsWith("this node runs on an older copy");
    PeerIdentity restarted = identity(1, disk(DISK.incarnation(), 6));
    PeerNetwork again = network(restarted, ANY, Map.of(2, two.listening()), inboxOfOne);
    inboxOfTwo.messages.clear();
    older.send(2, new Message.Want(666, false, 1));
    awaitConnected(again, inboxOfTwo);
    older.send(2, new Message.Want(666, false, 1));
    awaitConnected(again, inboxOfTwo);
    assertThat(inboxOfTwo.has(new Message.Want(666, false, 1))).isFalse();
  }

  @Test
  void aCloneBesideItsOriginalIsRefusedAndTheOriginalGoesOn() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork original = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    awaitConnected(original, inboxOfTwo);
    PeerIdentity copy = identity(1, disk(DISK.incarnation(), 6));
    PeerNetwork clone = network(copy, ANY, Map.of(2, two.listening()), new Inbox());

    Message vote = new Message.Want(666, false, 1);
    await()
        .until(() -> {
          clone.send(2, vote);
          awaitConnected(original, inboxOfTwo);
          return clone.refusal() != null;
        });
    assertThat(clone.refusal()).contains("whose original is still running");
    assertThat(inboxOfTwo.has(vote)).isFalse();
    assertThat(doubts).isEmpty();

    open.remove(original);
    original.close();
    PeerNetwork sameClone = network(copy, two);
    await().until(() -> sameClone.refusal() != null);
    awaitConnected(network(identity(1), two), inboxOfTwo);
  }

  @Test
  void aSnapshotOfARunningDiskIsRefusedAndTheDiskItselfIsNot() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    Boot first = new Boot(5, 5, 10);
    writeAndStop(two, 20, first);

    PeerNetwork reverted = network(bootedAs(first, new Boot(6, 6, 19)), two);
    await().until(() -> !doubts.isEmpty());
    assertThat(doubts.peek()).endsWith("it started with 19 log writes, but 20 were durable");
    open.remove(reverted);
    reverted.close();

    awaitConnected(network(bootedAs(first, new Boot(6, 7, 20)), two), inboxOfTwo);
  }

  @Test
  void aMachineThatIsRevertedWithItsMemoryNoticesThat() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    Boot boot = new Boot(5, 5, 10);
    writeAndStop(two, 20, boot);

    PeerNetwork _ = network(bootedAs(boot), two);

    await().until(() -> !doubts.isEmpty());
    assertThat(doubts.peek())
        .isEqualTo("this node has gone back in time: it has 10 log writes, but 20 were durable");
  }

  /** Node 1 runs as {@code boot} until {@code witness} has seen it write {@code group}. */
  private void writeAndStop(PeerNetwork witness, long group, Boot boot) {
    PeerNetwork one = network(bootedAs(boot), witness);
    one.durable(group);
    awaitConnected(one, inboxOfTwo);
    open.remove(one);
    one.close();
  }

  private PeerNetwork network(PeerIdentity one, PeerNetwork two) {
    return network(one, ANY, Map.of(2, two.listening()), inboxOfOne);
  }

  private static PeerIdentity bootedAs(Boot... boots) {
    return identity(1, new PeerIdentity.Disk(DISK.incarnation(), List.of(boots), "small"));
  }

  private static PeerFrame frame(Message message) {
    return PeerCodec.encode(message).build();
  }

  @Test
  void aNumberBelongsToOneNodeAtATime() {
    PeerDirectory directory = new PeerDirectory(identity(2), "", configuration(Map.of(1, NOWHERE)));
    UUID wiped = new UUID(9, 9);
    assertThat(directory.arrive(hello(DISK.incarnation(), 5), "")).isNull();
    assertThat(directory.arrive(hello(DISK.incarnation(), 5), "")).isNull();
    assertThat(directory.guests()).isEmpty();
    assertThat(String.valueOf(directory.arrive(hello(wiped, 1), "")))
        .contains("staleDisk=false")
        .contains("another node 1");
    for (int lane = 0; lane < 2; lane++) {
      directory.leave(1, DISK.asConfigured());
    }
    assertThat(directory.arrive(hello(wiped, 1), "")).isNull();
    assertThat(directory.guests()).extracting(Guest::node).containsExactly(1);
    assertThat(directory.arrive(hello(DISK.incarnation(), 8), "")).isNull();
    assertThat(directory.guests()).isEmpty();
  }

  @Test
  void whoJoinsHearsOfTheMembersFromOneOfThem() {
    Members places = TestCluster.loopback(2);
    HostPort free = places.member(1).peers();
    NodeAddress known = places.member(2);
    PeerIdentity second = new PeerIdentity(CLUSTER, new UUID(2, 2), 2, DISK, known);
    PeerNetwork two = network(second, known.peers(), Map.of(), inboxOfTwo);
    PeerIdentity.Disk fresh = disk(new UUID(5, 5), 1);
    PeerIdentity newcomer = new PeerIdentity(CLUSTER, new UUID(2, 2), 4, fresh, at(free));
    PeerNetwork four =
        started(
            PeerNetwork.open(
                newcomer,
                new PeerNetwork.Setup(
                    free,
                    loops,
                    Configuration.NONE,
                    disks(4),
                    List.of(NOWHERE, two.listening()),
                    watch)),
            inboxOfOne);

    awaitConnected(four, inboxOfTwo);
    assertThat(inboxOfOne.met).contains(2);
    assertThat(two.guests()).containsExactly(new Guest(4, fresh.asConfigured(), at(free), ""));
    Message answer = new Message.Want(1, false, 0);
    await()
        .until(() -> {
          two.send(4, answer);
          return inboxOfOne.has(answer);
        });

    open.remove(four);
    four.close();
    await().until(() -> two.guests().isEmpty());
  }

  @Test
  void anOldCopyThatKnowsNobodyIsToldSoByWhomItAsks() {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    PeerNetwork one = network(identity(1), ANY, Map.of(2, two.listening()), inboxOfOne);
    awaitConnected(one, inboxOfTwo);
    open.remove(one);
    one.close();

    PeerIdentity copy = identity(1, disk(DISK.incarnation(), 4));
    PeerNetwork.Setup asking =
        new PeerNetwork.Setup(
            ANY, loops, Configuration.NONE, disks(1), List.of(two.listening()), watch);
    PeerNetwork _ = started(PeerNetwork.open(copy, asking), inboxOfOne);

    await().until(() -> !doubts.isEmpty());
    assertThat(doubts.peek()).startsWith("this node runs on an older copy");
  }

  @Test
  void oneNameCannotTakeAllPlacesOfThoseThatWait() throws StatusException, InterruptedException {
    PeerNetwork two = network(identity(2), ANY, Map.of(1, NOWHERE), inboxOfTwo);
    two.enforce(new NodePolicy(true, false, Roster.EMPTY, Set.of()));
    ManagedChannel channel = loops.dial(two.listening(), PeerNetwork.MESSAGE_BYTES_MAX);
    open.push(channel::shutdownNow);
    for (int lane = 0; lane < 16; lane++) {
      assertThat(answerTo(10 + lane / 2, channel).getWaits()).contains("is no member");
    }
    assertThatThrownBy(() -> answerTo(9, channel)).hasMessageContaining("its certificate name");
  }

  private static Hello answerTo(int node, ManagedChannel channel)
      throws StatusException, InterruptedException {
    var call = PeerGrpc.newBlockingV2Stub(channel).talk();
    call.write(PeerFrame.newBuilder().setHello(identity(node).hello(2, Lane.CONTROL)).build());
    return call.read().getHello();
  }

  @Test
  void connectionsFollowTheConfiguration() {
    PeerNetwork two = network(identity(2), ANY, Map.of(), inboxOfTwo);
    PeerNetwork one = network(identity(1), ANY, Map.of(), inboxOfOne);
    one.configure(configuration(Map.of(1, one.listening(), 2, NOWHERE)));
    one.configure(configuration(Map.of(1, one.listening(), 2, two.listening())));
    awaitConnected(one, inboxOfTwo);

    one.configure(configuration(Map.of(1, one.listening())));
    await().until(() -> two.guests().isEmpty());
  }

  private static Hello hello(UUID incarnation, long boot) {
    return identity(1, disk(incarnation, boot)).hello(2, Lane.CONTROL);
  }

  @Test
  void aPortInUseIsNamed() {
    PeerNetwork one = network(identity(1), ANY, Map.of(), inboxOfOne);
    HostPort taken = one.listening();
    assertThatThrownBy(() -> PeerNetwork.open(identity(2), start(2, taken, Map.of())))
        .isInstanceOf(ListenFailure.class)
        .hasMessageContaining("cannot listen on " + taken + " for peers")
        .hasMessageContaining("choose another port");
  }

  private PeerNetwork network(
      PeerIdentity self,
      HostPort address,
      Map<Integer, HostPort> peers,
      PeerTransport.Inbound inbox) {
    return started(PeerNetwork.open(self, start(self.node(), address, peers)), inbox);
  }

  private PeerNetwork started(PeerNetwork network, PeerTransport.Inbound inbox) {
    network.start(inbox);
    open.push(network);
    return network;
  }

  private PeerNetwork.Setup start(int node, HostPort address, Map<Integer, HostPort> peers) {
    return new PeerNetwork.Setup(
        address, loops, configuration(peers), disks(node), List.of(), watch);
  }

  private Path disks(int node) {
    return dir.resolve("disks-" + node);
  }

  /** All with the same disk but node 2, as long as they are not alone. */
  private static Configuration configuration(Map<Integer, HostPort> peers) {
    if (peers.isEmpty()) {
      return Configuration.NONE;
    }
    List<Configuration.Member> members = new ArrayList<>();
    peers.forEach((node, where) -> {
      Incarnation disk = node == 1 ? DISK.asConfigured() : new Incarnation(0, node);
      String address = at(where).toString();
      members.add(new Configuration.Member(node, Configuration.Role.VOTER, 0, disk, address));
    });
    return Configuration.ofMajorities(1, 0, members);
  }

  /** Messages are dropped while a connection is made: repeat one a lane until it arrives. */
  private static void awaitConnected(PeerNetwork from, Inbox inbox) {
    long mark = MARKS.incrementAndGet();
    Message control = new Message.Want(mark, false, 1);
    Message log = new Message.Sync(Ballot.NONE, mark, EntryHash.START, List.of(), 0);
    await()
        .until(() -> {
          from.send(2, control);
          from.send(2, log);
          return inbox.has(control) && inbox.has(log);
        });
  }

  private static PeerIdentity identity(int node) {
    return identity(node, DISK);
  }

  private static PeerIdentity identity(int node, PeerIdentity.Disk disk) {
    return new PeerIdentity(CLUSTER, new UUID(2, 2), node, disk, at(NOWHERE));
  }

  private static PeerIdentity.Disk disk(UUID incarnation, long boot) {
    return new PeerIdentity.Disk(incarnation, List.of(new Boot(boot, boot)), "small");
  }

  private static NodeAddress at(HostPort peers) {
    return new NodeAddress(peers, NOWHERE);
  }

  private static Message accept(long slot, int bytes) {
    Entry entry = Entry.batch(Payload.wrap(new byte[bytes]));
    return new Message.Accept(
        new Ballot(1, 1, 1), new LoggedEntry(slot, entry, EntryHash.START), slot - 1);
  }

  private static final class Inbox implements PeerTransport.Inbound {
    private final Queue<Message> messages = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> met = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> lost = new ConcurrentLinkedQueue<>();

    @Override
    public void met(int peer) {
      met.add(peer);
    }

    @Override
    public void received(int from, Message message) {
      messages.add(message);
    }

    @Override
    public void lost(int peer) {
      lost.add(peer);
    }

    boolean has(Message message) {
      return messages.contains(message);
    }
  }
}
