package dev.ordinal.chaos.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.Servers;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whoever passes a limit of docs/reference/limits.md, by a little or by far, is told so, and nobody
 * else notices. Prints how long the commits of another client took meanwhile, at the most.
 */
@Tag("limits")
@Tag("heavy")
class LimitsIT {
  private static final int CROWD = 12;

  /** Of a commit, on a machine that does much else. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  /** Sends requests that are too large to the leader at {@code address}. */
  private interface Excess {
    void send(String address, Bystander bystander) throws Exception;
  }

  @Test
  void nobodyElseNoticesWhoPassesALimit() throws Exception {
    assertUnnoticed(
        Processors.FOUR,
        (address, bystander) -> {
          for (Limit limit : Limit.all()) {
            pass(limit, address, bystander, limit.allowed() + 1);
          }
        });
  }

  @Test
  @Tag("long")
  void nobodyElseNoticesWhoPassesALimitByFar() throws Exception {
    assertUnnoticed(Processors.TWO, LimitsIT::passByFar);
  }

  private static void passByFar(String address, Bystander bystander) throws Exception {
    for (Limit limit : Limit.all()) {
      pass(limit, address, bystander, Math.min(10 * limit.allowed(), limit.far()), limit.far());
    }
    judgeMany(address, bystander);
    crowd("12 requests of 15 MiB at once", address, bystander, i -> Limit.commit("", 15));
    crowd("12 of 3 MiB", address, bystander, i -> Limit.commit("large/%d/".formatted(i), 3));
  }

  private void assertUnnoticed(Processors processors, Excess excess) throws Exception {
    try (LocalCluster cluster = Servers.startWithLeastHeap(folder, processors);
        OrdinalClient client =
            OrdinalClient.builder(cluster.addresses()).commitTimeout(PATIENCE).build()) {
      ReplicaStatus leader = Leaders.present(client).getFirst();
      String address = cluster.addresses().get(leader.node() - 1);
      Bystander bystander = new Bystander(client);
      try (bystander) {
        excess.send(address, bystander);
      }
      assertThat(bystander.failure()).isNull();
      try (Stream<Row> rows = client.snapshot().scan(Bystander.KEYS)) {
        assertThat(rows).hasSize((int) bystander.committed());
      }
      assertThat(Leaders.present(client))
          .extracting(ReplicaStatus::ballot)
          .containsExactly(leader.ballot());
      assertThat(cluster.replicas()).allMatch(ReplicaProcess::isRunning);
    }
  }

  private static void pass(Limit limit, String address, Bystander bystander, int... sizes) {
    int more = limit.allowed() + 1;
    int[] tried = IntStream.of(sizes).distinct().toArray();
    for (int n : tried) {
      byte[] request = limit.request().apply(n);
      bystander.forget();
      try (Door door = new Door(address)) {
        String answer = door.ask(limit.method(), request);
        // What is far too much can pass a larger limit first.
        assertThat(answer)
            .as("%s: %d", limit.what(), n)
            .matches(n == more ? limit.what() + " > " + limit.allowed() : "[a-z ]+ > [0-9]+");
      }
      print("%s: %,d".formatted(limit.what(), n), bystander);
    }
  }

  /** A full frame, none of whose transactions passes a limit, takes most memory once decoded. */
  private static void judgeMany(String address, Bystander bystander) {
    byte[] frame = Limit.frameOfGuards();
    bystander.forget();
    try (Door door = new Door(address)) {
      assertThat(door.ask(StoreGrpc.getCommitStreamMethod(), frame)).isEqualTo("CommitReplyFrame");
    }
    print("480 transactions of 4,096 guards", bystander);
  }

  /** Each is answered, or told to come back later. */
  private static void crowd(
      String who, String address, Bystander bystander, IntFunction<byte[]> request)
      throws Exception {
    bystander.forget();
    List<Future<String>> answers = new ArrayList<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CROWD; i++) {
        byte[] commit = request.apply(i);
        answers.add(
            clients.submit(() -> {
              try (Door door = new Door(address)) {
                return door.ask(StoreGrpc.getCommitMethod(), commit);
              }
            }));
      }
    }
    for (Future<String> answer : answers) {
      assertThat(answer.get()).matches("CommitReply|transaction bytes > .*|RESOURCE_EXHAUSTED: .*");
    }
    print(who, bystander);
  }

  private static void print(String what, Bystander bystander) {
    System.out.printf("%-45s others waited %,5d ms%n", what, bystander.longestMillis());
  }
}
