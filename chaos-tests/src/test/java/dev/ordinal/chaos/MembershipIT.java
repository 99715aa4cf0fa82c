package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.Judges;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.chaos.load.Load;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes the members of a store with every verb of {@code ./ordinal member} while clients use it:
 * in peace; then with a process killed on the way of each change; then until none is left that the
 * clients were told of. At the end everything that they were told is judged. {@code
 * -Dordinal.seed=N} draws other kills and transactions.
 */
@Tag("long")
@Tag("heavy")
@Tag("chaos")
class MembershipIT {
  private static final int ROUNDS = Integer.getInteger("ordinal.rounds", 1);
  private static final int ROUNDS_WITH_KILLS = Integer.getInteger("ordinal.killRounds", 1);
  private static final int CLIENTS = 4;
  private static final long COMMITS = 50;
  private static final Duration PROGRESS_MAX = Duration.ofMinutes(3);

  /** Clients ask who the members are every two seconds; until then they know none of the new. */
  private static final Duration HEARSAY = Duration.ofSeconds(6);

  private Seed seed;
  private SplittableRandom random;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private LocalCluster cluster;
  private OrdinalClient client;
  private Load load;

  /** Whose process is killed on the way of a change. */
  private enum Victim {
    /** A follower that is asked for the change and can only name the leader. */
    ASKED,
    LEADER,
    /** The node that comes, goes, or shall lead. */
    CONCERNED;

    int node(Step step, MemberList list) {
      return switch (this) {
        case ASKED -> list.leader() % 3 + 1;
        case LEADER -> list.leader();
        case CONCERNED -> step.node();
      };
    }
  }

  @BeforeEach
  void start(TestInfo test) throws InterruptedException {
    seed = Seed.of(1, test);
    random = new SplittableRandom(seed.value());
    cluster = Servers.start(folder, seed.processors());
    client = OrdinalClient.connect(cluster.addresses());
    load = Load.start(cluster.addresses(), CLIENTS, random.nextLong());
  }

  @AfterEach
  void stop() {
    load.close();
    client.close();
    cluster.close();
  }

  @Test
  void theMembersChangeUnderLoadAndNothingIsLost() throws Exception {
    try {
      Members members = new Members(client);
      join(members);
      for (int round = 0; round < ROUNDS; round++) {
        for (Step step : Step.values()) {
          change(step, members);
        }
      }
      preferAndDemote(members);
      List<Victim> victims = List.of(Victim.values());
      int turn = random.nextInt(victims.size());
      for (int round = 0; round < ROUNDS_WITH_KILLS; round++) {
        for (Step step : Step.values()) {
          interrupt(step, victims.get(turn++ % victims.size()), members);
        }
      }
      leaveTheFirst(members);
      judge(members);
    } catch (Throwable failure) {
      throw new AssertionError("%s; see %s".formatted(seed, folder), failure);
    }
  }

  private void join(Members members) throws InterruptedException {
    assertThat(members.ask(Verbs.REFUSED, "member add 4").said())
        .contains("node 4 is not connected to the leader");
    String identity = members.list().cluster();
    ReplicaProcess _ = cluster.join(identity);
    ReplicaProcess _ = cluster.join(identity);
  }

  private void change(Step step, Members members) throws Exception {
    members.awaitReady(step.node());
    MemberList before = members.list();
    if (step != Step.TRANSFER) {
      members.ask(Verbs.OK, step.words() + " --dry-run");
      assertThat(members.list().configuration()).isEqualTo(before.configuration());
    }
    members.ask(Verbs.OK, step.words());
    assertThat(step.isDone(members.list())).as("%s", step).isTrue();
    if (step == Step.ADD) {
      readFrom(members.address(step.node()));
    }
    awaitCommits();
  }

  /** A learner answers reads, and feeds subscribers as it is fed. */
  private void readFrom(String learner) {
    OrderId acknowledged = OrderId.of(load.lastAcknowledged());
    AtomicReference<OrderId> last = new AtomicReference<>(acknowledged);
    try (OrdinalClient reader = OrdinalClient.connect(List.of(learner))) {
      assertThat(reader.snapshot(Consistency.at(acknowledged)).order()).isEqualTo(acknowledged);
      try (Subscription _ =
          reader.subscribe(acknowledged, List.of(), record -> last.set(record.order()))) {
        OrderId later = OrderId.of(acknowledged.value() + COMMITS);
        await("records from a learner")
            .atMost(PROGRESS_MAX)
            .until(() -> later.isBefore(last.get()));
      }
    }
  }

  /** Leaders hand over to who is preferred; a voter steps back and comes again. */
  private void preferAndDemote(Members members) {
    int preferred = Victim.ASKED.node(Step.TRANSFER, members.list());
    members.ask(Verbs.OK, "member priority %d 1".formatted(preferred));
    members.await("the preferred to lead", list -> list.leader() == preferred);
    members.ask(Verbs.OK, "member priority %d 0".formatted(preferred));
    members.ask(Verbs.OK, "member demote %d".formatted(preferred));
    assertThat(members.leader()).isNotEqualTo(preferred);
    members.awaitReady(preferred);
    members.ask(Verbs.OK, "member promote %d".formatted(preferred));
    awaitCommits();
  }

  /**
   * Kills a process as soon as the change is asked for, or as soon as it shows, in turns. The
   * others go on; the change is then done, or can be asked for again.
   */
  private void interrupt(Step step, Victim whose, Members members) {
    members.awaitReady(step.node());
    int victim = whose.node(step, members.list());
    List<String> doors = new ArrayList<>(List.of(members.address(victim)));
    doors.addAll(members.addresses());
    CompletableFuture<Integer> change =
        CompletableFuture.supplyAsync(() -> Members.ask(doors, step.words()).code());
    if (random.nextBoolean()) {
      members.await(step + " to show", list -> change.isDone() || step.isDone(list));
    }
    cluster.replica(victim).kill();
    awaitCommits();
    assertThat(change.join()).isIn(Verbs.OK, Verbs.REFUSED, Verbs.UNAVAILABLE);
    cluster.replica(victim).start();
    members.awaitReady(victim);
    members.ask(Verbs.OK, step.words());
    members.await(step + " to be done", step::isDone);
  }

  /** Nodes 4 and 5 alone are left; a change that would leave no quorum says so. */
  private void leaveTheFirst(Members members) {
    Stream.of(4, 5).forEach(members::awaitReady);
    members.ask(Verbs.OK, "member replace 1 4");
    members.awaitReady(5);
    members.ask(Verbs.OK, "member replace 2 5");
    await("all clients to hear of 4 and 5")
        .during(HEARSAY)
        .atMost(PROGRESS_MAX)
        .until(() -> members.list().members().size() == 3);
    cluster.replicas().subList(0, 3).forEach(ReplicaProcess::kill);
    awaitCommits();
    int leader = members.leader();
    String tooMuch = "member remove %d --dry-run".formatted(9 - leader);
    await("a refusal")
        .atMost(PROGRESS_MAX)
        .until(() -> members.ask(tooMuch).code() == Verbs.REFUSED);
    assertThat(members.ask(Verbs.REFUSED, tooMuch).said())
        .contains("of the voters [3, %d] that would be left, [3] are silent".formatted(leader));
    members.ask(Verbs.OK, "member remove 3");
    awaitCommits();
  }

  private void judge(Members members) {
    History history = load.finish();
    assertThat(Judges.judge(history)).isEmpty();
    assertThat(Agreement.findings(members.addresses(), history)).isEmpty();
  }

  private void awaitCommits() {
    Servers.awaitCommits(load, COMMITS);
  }
}
