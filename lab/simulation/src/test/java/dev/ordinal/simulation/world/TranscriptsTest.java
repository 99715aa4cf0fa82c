package dev.ordinal.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Ballot;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The stories in {@code consensus/transcripts}. */
class TranscriptsTest {
  /** Enough for a round of messages and writes. */
  private static final long ROUND_MILLIS = 20;

  private final Story story = new Story();

  @Test
  void anElection() throws IOException {
    story.explain(
        """
        Three voters start with empty logs. The election timer of node 1 is due first. It asks
        whether the others would vote (Probe), and only then for their promises (Prepare).
        A promise leaves only after it is synced (rule R1).\
        """);
    story.passUntil(() -> story.leads(1));
    story.explain(
        """
        A leader's first entry is its barrier (R8). It reaches each follower in a Sync, which makes
        the follower's tail equal to the leader's (R3). Two of three disks decide it (R5).\
        """);
    story.pass(ROUND_MILLIS);
    story.explain("From now on, a command costs one round trip and one sync.");
    story.propose(1, "a");
    story.pass(ROUND_MILLIS);

    assertThat(story.acknowledged()).isEqualTo(Map.of("a", 2L));
    story.expectTranscript("election.txt");
  }

  @Test
  void aTakeoverWithMissingEntries() throws IOException {
    electNode1();
    story.explain(
        """
        Node 1 leads, and slot 1 is decided. The command a reaches only node 3. It is then on two
        disks, but node 1 loses its links before it learns that. The command b reaches nobody.\
        """);
    story.setCut(1, 2, true);
    story.propose(1, "a");
    story.pass(1);
    story.setCut(1, 3, true);
    story.propose(1, "b");
    story.pass(ROUND_MILLIS);
    story.cutPower(1);
    story.explain(
        """
        Node 1 loses power. Node 2 campaigns, although it lacks a. In Raft, node 3 would not vote
        for it. Here the promise of node 3 brings a. Node 2 cannot know whether node 1 has
        acknowledged a, so it must adopt that tail before it leads (R2).\
        """);
    story.passUntil(() -> story.leads(2));
    story.pass(ROUND_MILLIS);
    story.explain(
        """
        Node 1 returns as a follower (R9). The new leader's Sync replaces b, which was never
        acknowledged (R3).\
        """);
    story.setCut(1, 2, false);
    story.setCut(1, 3, false);
    story.start(1);
    story.passUntil(() -> story.view(1).applied() == 3);
    story.pass(ROUND_MILLIS);

    assertThat(story.acknowledged()).isEmpty();
    assertThat(story.view(1).accepted()).isEqualTo(story.view(2).promised());
    story.expectTranscript("takeover.txt");
  }

  @Test
  void aSlowDisk() throws IOException {
    electNode1();
    story.explain(
        """
        Node 1 leads. The disk of node 3 stalls for 100 ms. The other two disks are a quorum, so the
        client notices nothing.\
        """);
    story.stallDisk(3, 100);
    story.propose(1, "a");
    story.pass(100 + ROUND_MILLIS);
    story.explain(
        """
        Now the leader's own disk hangs. The followers decide b without it (R5). But a replica
        applies only what its own log has (I22), so node 1 cannot acknowledge b.\
        """);
    story.stallDisk(1, 60_000);
    story.propose(1, "b");
    story.pass(ROUND_MILLIS);
    story.explain(
        """
        Its heartbeats touch no disk, so no follower would ever replace it. It sees that the others
        write much faster, and hands the leadership over. The client must ask the new leader what
        has become of b.\
        """);
    story.passUntil(() -> story.leads(2));
    story.pass(ROUND_MILLIS);

    assertThat(story.acknowledged()).isEqualTo(Map.of("a", 2L));
    assertThat(story.view(2).applied()).isEqualTo(4);
    story.expectTranscript("slow-disk.txt");
  }

  @Test
  void aCutLink() throws IOException {
    electNode1();
    story.explain("Node 1 leads, and its link to node 3 is cut. Nodes 1 and 2 are still a quorum.");
    story.setCut(1, 3, true);
    story.propose(1, "a");
    story.pass(ROUND_MILLIS);
    story.explain(
        """
        Node 3 hears no leader. A Prepare with a higher ballot would depose node 1, again and again.
        But node 3 must ask first, and node 2 refuses while it hears its leader.\
        """);
    story.pass(1_000);
    story.explain(
        "The link returns. The reply to the next heartbeat shows what node 3 has missed.");
    story.setCut(1, 3, false);
    story.passUntil(() -> story.view(3).applied() == 2);
    story.pass(ROUND_MILLIS);

    assertThat(story.acknowledged()).isEqualTo(Map.of("a", 2L));
    assertThat(story.view(3).promised()).isEqualTo(new Ballot(1, 1, 1));
    story.expectTranscript("cut-link.txt");
  }

  @Test
  void aChangeOfMembers() throws IOException {
    electNode1();
    story.explain(
        """
        Node 1 leads, and node 4 is to replace it. Node 4 starts with an empty disk, as a guest. It
        fetches what is decided, and has no vote.\
        """);
    story.start(4);
    story.pass(100);
    story.explain(
        """
        The change is an entry like any other, which the old voters decide. Nothing follows it in
        their configuration (I8). It names node 2 as the first leader, who needs no election,
        because no lower ballot of the new configuration can exist.\
        """);
    story.reconfigure(1, 2, List.of(2, 3, 4));
    story.pass(7);
    story.explain(
        """
        Node 1 tells everybody that the old configuration has ended (Closed). It also answers the
        late acknowledgement of node 3 in that way. Node 4 cannot use the first Sync of node 2,
        because it lacks the stop-sign. It fetches that, and then gets the Sync again.\
        """);
    story.passUntil(() -> story.view(4).applied() == 3);
    story.pass(ROUND_MILLIS);
    story.explain("Node 1 is switched off, and node 3 loses power. Node 4 completes the quorum.");
    story.cutPower(1);
    story.cutPower(3);
    story.propose(2, "a");
    story.pass(ROUND_MILLIS);

    assertThat(story.acknowledged()).isEqualTo(Map.of("a", 4L));
    story.expectTranscript("change-of-members.txt");
  }

  private void electNode1() {
    story.passUntil(() -> story.leads(1));
    story.pass(ROUND_MILLIS);
  }
}
