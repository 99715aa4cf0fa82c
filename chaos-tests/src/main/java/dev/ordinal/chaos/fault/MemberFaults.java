package dev.ordinal.chaos.fault;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import java.time.Duration;
import java.util.List;

/** Changes of the leader and the voters, which a store must allow at any time. */
final class MemberFaults {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private MemberFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("hand-over", "leadership moves to a follower", true, MemberFaults::handOver),
        new Fault("demote", "a voter becomes a learner for a while", true, MemberFaults::demote));
  }

  private static Harm handOver(FaultScene scene) {
    Machine next = scene.follower();
    lead(scene, next);
    int leader = scene.list().leader();
    return new Harm(
        "moved leadership to node %d".formatted(next.node()), () -> leader == next.node());
  }

  /** Lets {@code next} lead. */
  static void lead(FaultScene scene, Machine next) {
    askUntilDone(() -> scene.operator().admin().membership().transferLeadership(next.node()));
  }

  private static Harm demote(FaultScene scene) {
    int node = scene.drawn().getFirst().node();
    change(scene, new MemberChange.Demote(node));
    return new Harm(
        "made a learner of node " + node,
        () -> {
          boolean learned =
              scene.list().members().stream()
                  .anyMatch(
                      member -> member.node() == node && member.role() == MemberList.Role.LEARNER);
          change(scene, new MemberChange.Promote(node));
          return learned;
        });
  }

  static void change(FaultScene scene, MemberChange change) {
    askUntilDone(() -> scene.operator().admin().membership().change(change));
  }

  /** Repeats a change that is refused while the members are not ready for it. */
  private static void askUntilDone(Runnable change) {
    await("a change of the members")
        .atMost(PATIENCE)
        .ignoreException(OrdinalException.class)
        .untilAsserted(change::run);
  }
}
