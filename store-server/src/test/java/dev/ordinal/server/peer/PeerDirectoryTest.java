package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.disk.Boot;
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
    PeerDirectory directory = new PeerDirectory(identity(4), "four", members(3));
    assertThat(directory.objectionToSnapshot(claim(9, "nine"))).contains("only members");
    directory.enter(members(4));
    assertThat(directory.objectionToSnapshot(claim(9, "nine"))).isNull();
  }

  @Test
  void nobodyGetsASnapshotUnderTheNumberOfTheOnlyMember() {
    PeerDirectory directory = withRules(1, members(1), Map.of());
    assertThat(directory.objectionToSnapshot(claim(1, "web"))).contains("calls itself node 1");
  }

  @Test
  void onlyAMemberWithItsDiskAndCertificateForwardsWrites() {
    PeerDirectory directory = withRules(1, members(3), Map.of(2, "two"));
    assertThat(directory.objectionToForwarding(claim(2, "two"))).isNull();
    assertThat(directory.objectionToForwarding(claim(2, "web"))).contains("is bound to 'two'");
    assertThat(directory.objectionToForwarding(claim(3, ""))).contains("--tls-cert");
    assertThat(directory.objectionToForwarding(new Claim(2, claim(9, "").disk(), "two")))
        .contains("only members");

    directory.enter(members(1));
    assertThat(directory.objectionToForwarding(claim(2, "two"))).contains("only members");
  }

  @Test
  void aNewNodeTrustsWhatItWasToldOnlyUntilTheLogSaysMore() {
    PeerDirectory directory = withRules(4, members(3), Map.of(2, "two"));
    Hello.Builder answer = Hello.newBuilder();
    List.of(2, 3, 5).forEach(node -> answer.addKnownBuilder().setNode(node));
    directory.vouch(answer.build());
    assertThat(directory.objection(claim(2, "two"))).isNull();
    assertThat(directory.objection(claim(2, "web"))).contains("is bound to 'two'");

    directory.enter(members(2));
    assertThat(directory.objection(claim(3, "three"))).contains("is no member");
    assertThat(directory.objection(claim(5, "five"))).isNull();
  }

  @Test
  void whatOtherNodesSayIsKeptAndQuotedWithinBounds() {
    PeerDirectory directory = new PeerDirectory(identity(1), "", Configuration.NONE);
    IntStream.range(2, 1_000).forEach(node -> directory.learn(identity(node).answer(1, List.of())));
    assertThat(directory.wanted()).hasSize(Configuration.MEMBERS_MAX + PeerDirectory.GUESTS_MAX);

    String huge = "x".repeat(100_000);
    Hello hello = identity(2).hello(1, Lane.CONTROL);
    assertThat(identity(1).refusalOf(hello.toBuilder().setCluster(huge).build()))
        .hasSizeLessThan(300);
    assertThat(String.valueOf(directory.flawOf(hello.toBuilder().setAddress(huge).build())))
        .hasSizeBetween(100, 300);
  }

  @Test
  void aCallerWithoutACertificateGetsASnapshotOnlyForAMemberThatUsesPlaintext() {
    PeerDirectory directory = withRules(1, members(3), Map.of());
    Claim nameless = claim(3, "");
    Hello hello = identity(3).hello(1, Lane.CONTROL);
    assertThat(directory.objectionToSnapshot(nameless)).contains("--tls-cert");
    assertThat(directory.objectionToSnapshot(claim(3, "three"))).isNull();

    assertThat(directory.arrive(hello, "")).isNull();
    assertThat(directory.objectionToSnapshot(nameless)).isNull();
    directory.leave(3, nameless.disk());
    assertThat(directory.objectionToSnapshot(nameless)).as("while it repairs its state").isNull();

    assertThat(directory.arrive(hello, "three")).isNull();
    assertThat(directory.objectionToSnapshot(nameless)).isNotNull();
    directory.leave(3, nameless.disk());
    assertThat(directory.objectionToSnapshot(nameless)).isNotNull();
  }

  @Test
  void anAbsentMemberHoldsTheLevelBackButOnlyAnOlderOneIsRemembered() {
    PeerDirectory directory = new PeerDirectory(identity(1), "", members(3));
    assertThat(directory.arrive(identity(2).hello(1, Lane.CONTROL), "")).isNull();
    assertThat(directory.commonLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
    assertThat(directory.lowestLevelMet()).isEqualTo(FeatureLevel.NEWEST);

    Hello hello = identity(3).hello(1, Lane.CONTROL);
    assertThat(directory.arrive(hello.toBuilder().setVersionHigh(14).build(), "")).isNull();
    assertThat(directory.commonLevel()).isEqualTo(FeatureLevel.V0_9);
    directory.leave(3, claim(3, "").disk());
    assertThat(directory.lowestLevelMet()).isEqualTo(FeatureLevel.V0_9);

    assertThat(directory.arrive(hello, "")).isNull();
    assertThat(directory.commonLevel()).isEqualTo(FeatureLevel.NEWEST);
  }

  private static PeerIdentity identity(int node) {
    var disk = new PeerIdentity.Disk(new UUID(0, node), List.of(new Boot(1, 1)), "small");
    return new PeerIdentity(new UUID(1, 1), new UUID(2, 2), node, disk, NOWHERE);
  }

  private static PeerDirectory withRules(int self, Configuration now, Map<Integer, String> names) {
    PeerDirectory directory = new PeerDirectory(identity(self), "self", now);
    directory.enforce(new NodePolicy(true, true, new Roster(names, Map.of()), Set.of()));
    return directory;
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
