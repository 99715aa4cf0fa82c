package dev.ordinal.client;

import static dev.ordinal.client.ConformanceTest.cases;
import static dev.ordinal.client.ConformanceTest.texts;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.Guard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Runs the cases of work in the background. client/conformance/README.md describes them. */
class BackgroundConformanceTest {
  private static final List<Key> NODES = List.of(Key.of("node/"));
  private static final Transaction DELETE = Transaction.blind().delete(Key.of("k")).build();
  private static final PlacementRequest TASK =
      PlacementRequest.of(Key.of("k"), Value.of(""), Amounts.of("cpu", 1));

  static Stream<Named<JsonNode>> leases() {
    return cases("leases.json");
  }

  static Stream<Named<JsonNode>> grants() {
    return cases("grants.json");
  }

  static Stream<Named<JsonNode>> members() {
    return cases("members.json");
  }

  static Stream<Named<JsonNode>> leaders() {
    return cases("leaders.json");
  }

  static Stream<Named<JsonNode>> elections() {
    return cases("elections.json");
  }

  @ParameterizedTest
  @MethodSource("leases")
  void leasesConform(JsonNode sample) throws Exception {
    SkippingTransport time = new SkippingTransport();
    Duration ttl = Duration.ofMillis(sample.path("ttlMillis").asLong());
    try (Stage replica = new Stage();
        OrdinalClient client = Patient.builder(List.of(replica.address())).build(time)) {
      List<Lease> kept = new ArrayList<>();
      while (kept.size() < sample.path("leases").asInt()) {
        kept.add(client.lease(ttl));
      }
      JsonNode lost = sample.path("lost");
      List<Lease> doomed =
          lost.isMissingNode() ? List.of() : List.of(kept.remove(lost.path("lease").asInt()));
      doomed.forEach(lease -> replica.ended = lease.id());
      Renewals renewals = new Renewals(sample, kept, replica.ended);
      replica.onKeepAlive = renewals::judge;
      time.skip(ttl.dividedBy(3));

      for (Lease lease : doomed) {
        lease.lost().join();
        lease.close();
        eventually(() -> replica.revoked.contains(lease.id()));
      }
      eventually(renewals.unrenewed::isEmpty);
      assertThat(kept).allMatch(Lease::isHeld);
      assertThat(renewals.requests)
          .hasValueLessThanOrEqualTo(sample.path("requestsMax").asInt(Integer.MAX_VALUE));
    }
  }

  @ParameterizedTest
  @MethodSource("grants")
  void grantsConform(JsonNode sample) throws Exception {
    SkippingTransport time = new SkippingTransport();
    Duration ttl = Duration.ofMinutes(4);
    Queue<String> replies = new ConcurrentLinkedQueue<>(texts(sample, "replies"));
    try (Stage replica = new Stage();
        OrdinalClient client = Patient.builder(List.of(replica.address())).build(time)) {
      replica.onGrant =
          id -> {
            time.skip(replica.ended == id ? Duration.ZERO : ttl.dividedBy(2));
            replica.ended = id;
          };
      replica.onKeepAlive = _ -> requireNonNullElse(replies.poll(), "");
      Lease lease = client.lease(ttl);
      assertThat(replies).isEmpty();
      assertThat(lease.isHeld()).isEqualTo(sample.path("verdict").asString().equals("held"));
    }
  }

  @ParameterizedTest
  @MethodSource("members")
  void membersConform(JsonNode sample) throws Exception {
    try (Stage first = new Stage();
        Stage second = new Stage();
        OrdinalClient client = Patient.connect(List.of(first.address()))) {
      first.onStatus = () -> "members { address: '" + first.address() + "' }";
      second.order = 2;
      client.commit(DELETE).orThrow();
      List<Runnable> uses = texts(sample, "idle").stream().map(idle -> open(client, idle)).toList();
      AtomicInteger asked = new AtomicInteger();
      first.onStatus =
          () -> {
            asked.incrementAndGet();
            return "members { address: '" + second.address() + "' }";
          };
      eventually(() -> asked.get() >= 2);
      first.stop();

      uses.forEach(Runnable::run);
      assertThat(client.commit(DELETE).isCommitted()).isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource("leaders")
  void leadersConform(JsonNode sample) throws Exception {
    SkippingTransport time = SkippingTransport.stopped();
    List<String> script = texts(sample, "replies");
    Queue<String> replies = new ConcurrentLinkedQueue<>(script);
    CompletableFuture<Integer> unread = new CompletableFuture<>();
    try (Stage frozen = new Stage();
        Stage next = new Stage();
        OrdinalClient client =
            Patient.builder(List.of(frozen.address(), next.address())).build(time)) {
      next.onWrite = _ -> "NOT_LEADER";
      frozen.onWrite =
          _ -> {
            next.onWrite =
                _ -> {
                  unread.complete(replies.size());
                  return "";
                };
            next.onStatus =
                () ->
                    requireNonNullElse(replies.poll(), script.getLast())
                        .replace("$A", frozen.address())
                        .replace("$B", next.address());
            // A placer first has to miss a heartbeat. Both steps together stay below any timeout.
            time.skip(Duration.ofMillis(1300));
            var _ =
                time.loop()
                    .schedule(Duration.ofSeconds(1), () -> time.skip(Duration.ofMillis(500)));
            return Stage.HUNG;
          };
      boolean isCommit = sample.path("request").asString().equals("commit");

      assertThat(
              isCommit
                  ? client.commit(DELETE).isCommitted()
                  : client.placer(NODES).place(TASK).join().isPlaced())
          .isTrue();
      assertThat(unread).isCompletedWithValue(0);
    }
  }

  @ParameterizedTest
  @MethodSource("elections")
  void electionsConform(JsonNode sample) throws Exception {
    try (Stage replica = new Stage();
        OrdinalClient client = Patient.connect(List.of(replica.address()))) {
      Lease lease = client.lease(Duration.ofHours(1));
      Election election = new Election(sample, lease.id());
      replica.onWrite = election::write;
      replica.onRead = election::read;
      Callable<Lock> campaign =
          () -> client.campaign(Key.of(election.key), Value.of("host-7"), lease);
      String verdict = sample.path("verdict").asString("");

      if (verdict.equals("lease lost")) {
        assertThatThrownBy(campaign::call)
            .isInstanceOfSatisfying(
                OrdinalException.class,
                ended -> assertThat(ended.kind()).isEqualTo(OrdinalException.Kind.LEASE_ENDED));
      } else {
        try (Lock lock = campaign.call()) {
          eventually(() -> verdict.isEmpty() || !lock.isHeld() || election.reads.get() >= 2);
          assertThat(lock.token()).isEqualTo(new OrderId(7));
          assertThat(lock.isHeld()).isEqualTo(!verdict.equals("deposed"));
        }
      }
      eventually(() -> election.sent.size() >= sample.path("sent").size());
      assertThat(election.sent).isEqualTo(texts(sample, "sent"));
    }
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Patient.TIMEOUT).pollInterval(Duration.ofMillis(10)).until(condition);
  }

  /** Returns how to use it at the second replica. */
  private static Runnable open(OrdinalClient client, String idle) {
    OrderId later = new OrderId(2);
    return switch (idle) {
      case "mirror" -> {
        Mirror mirror = client.mirror(NODES);
        mirror.awaitLoaded().join();
        yield () -> mirror.awaitOrder(later).join();
      }
      case "pools" -> {
        PoolWatch watch = client.watchPools(NODES);
        watch.awaitOrder(new OrderId(1)).join();
        yield () -> watch.awaitOrder(later).join();
      }
      case "placer" -> {
        Placer placer = client.placer(NODES);
        yield () -> assertThat(placer.place(TASK).join().isPlaced()).isTrue();
      }
      default -> throw new IllegalArgumentException(idle);
    };
  }

  /** The replica's side of a case in leases.json. */
  private static final class Renewals {
    private final Set<Long> unrenewed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger requests = new AtomicInteger();
    private final Queue<String> replies;
    private final long doomed;
    private final String because;

    Renewals(JsonNode sample, List<Lease> kept, long doomed) {
      this.replies = new ConcurrentLinkedQueue<>(texts(sample, "replies"));
      this.doomed = doomed;
      this.because = sample.path("lost").path("because").asString("");
      kept.forEach(lease -> unrenewed.add(lease.id()));
    }

    String judge(List<Long> leases) {
      requests.incrementAndGet();
      String reason = requireNonNullElse(replies.poll(), leases.contains(doomed) ? because : "");
      if (reason.isEmpty() || reason.equals(Stage.ENDED)) {
        leases.forEach(unrenewed::remove);
      }
      return reason;
    }
  }

  /** The replica's side of a case in elections.json. */
  private static final class Election {
    private static final List<String> INTACT =
        List.of(
            "key: 'KEY' value: 'host-7' created_at: 7 modified_at: 7",
            "key: 'MARK' value: 'UNIQUE' created_at: 7 modified_at: 7");

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final Queue<String> replies;
    private final List<String> rows;
    private final String key;
    private final String mark;
    private final long lease;
    private volatile String unique = "";

    Election(JsonNode sample, long lease) {
      this.replies = new ConcurrentLinkedQueue<>(texts(sample, "replies"));
      this.rows = sample.has("rows") ? texts(sample, "rows") : INTACT;
      this.key = sample.path("key").asString().repeat(sample.path("repeat").asInt(1));
      String whole = sample.path("mark").asString() + key;
      this.mark = whole.substring(0, Math.min(whole.length(), Key.BYTES_MAX));
      this.lease = lease;
    }

    String write(dev.ordinal.proto.store.v1.Transaction transaction) {
      String text = describe(transaction);
      Matcher found = Pattern.compile("lease " + lease + ", lock [0-9a-f]{16}").matcher(text);
      if (unique.isEmpty() && found.find()) {
        unique = found.group();
      }
      sent.add(
          text.replace(mark, "MARK")
              .replace(key, "KEY")
              .replace(unique, "UNIQUE")
              .replace(Long.toString(lease), "LEASE"));
      return requireNonNullElse(replies.poll(), "");
    }

    List<String> read() {
      reads.incrementAndGet();
      return rows.stream()
          .map(row -> row.replace("MARK", mark).replace("KEY", key).replace("UNIQUE", unique))
          .toList();
    }

    private static String describe(dev.ordinal.proto.store.v1.Transaction transaction) {
      List<String> words = new ArrayList<>();
      if (transaction.hasReadOrder()) {
        words.add("read at " + transaction.getReadOrder());
      }
      Alternative writes = transaction.getGroups(0).getAlternatives(0);
      transaction.getGroups(0).getGuardsList().forEach(guard -> words.add(describe(guard)));
      writes.getGuardsList().forEach(guard -> words.add(describe(guard)));
      for (var write : writes.getOperationsList()) {
        String written = write.getKey().toStringUtf8();
        String value = write.getPut().getValue().toStringUtf8();
        words.add(
            write.hasDelete()
                ? "delete " + written
                : "put " + written + "=" + value + " under " + write.getPut().getLease());
      }
      return String.join("; ", words);
    }

    private static String describe(Guard guard) {
      if (guard.hasLeaseAlive()) {
        return "alive " + guard.getLeaseAlive();
      }
      String guarded = guard.getKey().toStringUtf8();
      if (guard.hasExists()) {
        return (guard.getExists() ? "exists " : "absent ") + guarded;
      }
      return guarded + "=" + guard.getValueEquals().toStringUtf8();
    }
  }
}
