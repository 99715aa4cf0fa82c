package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.membership.NodePolicy;
import dev.ordinal.server.membership.Roster;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whom a node with TLS lets in, and to whom it sends snapshots. */
class PeerDirectoryTest {
  private static final NodeAddress NOWHERE =
      new NodeAddress(new HostPort("127.0.0.1", 1), new HostPort("127.0.0.1", 2));

  @Test
  void aNodeThatIsNoMemberSendsNoSnapshot() {
    PeerDirectory book = new PeerDirectory(identity(4), "four", members(3));
    assertThat(book.objectionToSnapshot(claim(9, "nine"))).contains("only members");
    book.enter(members(4));
    assertThat(book.objectionToSnapshot(claim(9, "nine"))).isNull();
  }

  @Test
  void nobodyGetsASnapshotUnderTheNumberOfTheOnlyMember() {
    PeerDirectory book = withRules(1, members(1), Map.of());
    assertThat(book.objectionToSnapshot(claim(1, "web"))).contains("calls itself node 1");
  }

  @Test
  void aNewNodeTrustsWhatItWasToldOnlyUntilTheLogSaysMore() {
    PeerDirectory book = withRules(4, members(3), Map.of(2, "two"));
    Hello.Builder answer = Hello.newBuilder();
    List.of(2, 3, 5).forEach(node -> answer.addKnownBuilder().setNode(node));
    book.vouch(answer.build());
    assertThat(book.objection(claim(2, "two"))).isNull();
    assertThat(book.objection(claim(2, "web"))).contains("is bound to 'two'");

    book.enter(members(2));
    assertThat(book.objection(claim(3, "three"))).contains("is no member");
    assertThat(book.objection(claim(5, "five"))).isNull();
  }

  @Test
  void whatOtherNodesSayIsKeptAndQuotedWithinBounds() {
    PeerDirectory book = new PeerDirectory(identity(1), "", Configuration.NONE);
    IntStream.range(2, 1_000).forEach(node -> book.learn(identity(node).answer(1, List.of())));
    assertThat(book.wanted()).hasSize(Configuration.MEMBERS_MAX + PeerDirectory.GUESTS_MAX);
    assertThat(book.supports(2, FeatureLevel.V0_3)).isTrue();
    assertThat(book.supports(999, FeatureLevel.V0_3)).isFalse();

    String huge = "x".repeat(100_000);
    Hello hello = identity(2).hello(1, Lane.CONTROL);
    assertThat(identity(1).refusalOf(hello.toBuilder().setCluster(huge).build()))
        .hasSizeLessThan(300);
    assertThat(String.valueOf(book.flawOf(hello.toBuilder().setAddress(huge).build())))
        .hasSizeBetween(100, 300);
  }

  @Test
  void aCallerWithoutACertificateGetsASnapshotOnlyForAMemberThatUsesPlaintext() {
    PeerDirectory book = withRules(1, members(3), Map.of());
    Claim nameless = claim(3, "");
    Hello hello = identity(3).hello(1, Lane.CONTROL);
    assertThat(book.objectionToSnapshot(nameless)).contains("--tls-cert");
    assertThat(book.objectionToSnapshot(claim(3, "three"))).isNull();

    assertThat(book.arrive(hello, "")).isNull();
    assertThat(book.objectionToSnapshot(nameless)).isNull();
    book.leave(3, nameless.disk());
    assertThat(book.objectionToSnapshot(nameless)).as("while it repairs its state").isNull();

    assertThat(book.arrive(hello, "three")).isNull();
    assertThat(book.objectionToSnapshot(nameless)).isNotNull();
    book.leave(3, nameless.disk());
    assertThat(book.objectionToSnapshot(nameless)).isNotNull();
  }

  private static PeerIdentity identity(int node) {
    var disk = new PeerIdentity.Disk(new UUID(0, node), List.of(new Start(1, 1)), "small");
    return new PeerIdentity(new UUID(1, 1), new UUID(2, 2), node, disk, NOWHERE);
  }

  private static PeerDirectory withRules(int self, Configuration now, Map<Integer, String> names) {
    PeerDirectory book = new PeerDirectory(identity(self), "self", now);
    book.enforce(new NodePolicy(true, true, new Roster(names, Map.of()), Set.of()));
    return book;
  }

  private static Claim claim(int node, String name) {
    return new Claim(node, new Incarnation(0, node), name);
  }

  private static Configuration members(int count) {
    return Configuration.ofMajorities(
        1, 0, IntStream.rangeClosed(1, count).mapToObj(PeerDirectoryTest::voter).toList());
  }

  private static Configuration.Member voter(int node) {
    return new Configuration.Member(
        node, Configuration.Role.VOTER, 0, new Incarnation(0, node), "");
  }
}
