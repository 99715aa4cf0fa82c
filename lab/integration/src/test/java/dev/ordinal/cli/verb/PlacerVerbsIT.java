package dev.ordinal.cli.verb;

import static dev.ordinal.client.admin.AccessRule.Right.ALLOCATE;
import static dev.ordinal.client.admin.AccessRule.Right.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verbs {@code place} and {@code waiting}, and the rights that they need. */
@Tag("store")
class PlacerVerbsIT {
  private static final Key HELD = Key.of("held/large");

  @TempDir private static Path folder;
  private static StoreWithRules store;
  private static OrdinalClient client;

  @BeforeAll
  static void start() {
    store = new StoreWithRules(folder);
    client = store.administrator();
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  /** Two machines with 8 CPUs in two zones. Only b has GPUs. */
  @BeforeEach
  void createMachines() {
    run(0, "delete --all");
    client
        .commit(
            Transaction.blind()
                .createPool(Key.of("node/a"), Amounts.of("cpu", 8), Map.of("zone", "east"))
                .createPool(Key.of("node/b"), Amounts.of("cpu", 8), Map.of("zone", "west"))
                .createPool(Key.of("gpu/b/0"), Amounts.of("shares", 1000))
                .createPool(Key.of("gpu/b/1"), Amounts.of("shares", 1000))
                .createPool(Key.of("quota/shop"), Amounts.of("cpu", 6))
                .build())
        .orThrow();
  }

  private static String run(int code, String words) {
    return run("boss", code, words);
  }

  private static String run(String identity, int code, String words) {
    StoreWithRules.Result result = store.run(identity, words);
    assertThat(result.code()).as("%s: %s", words, result.text()).isEqualTo(code);
    return result.text().strip();
  }

  @Test
  void aTaskGetsItsQuotaDevicesNamesRowAndValue() {
    assertThat(
            run(
                0,
                "place task/t --size cpu=2 --quota quota/shop --devices 2:gpu/{name}/:shares=500"
                    + " --names port/{name}/80,port/{name}/81 --under run/{name}/"
                    + " --value-template in-{label:zone} --ttl 1h"))
        .isEqualTo(
            "placed task/t on node/b as run/b/task/t with quota/shop, gpu/b/0, gpu/b/1, port/b/80");
    assertThat(run(0, "get run/b/task/t")).contains("in-west");
    assertThat(run(1, "place task/u --size cpu=1 --quota quota/shop:cpu=5 --json"))
        .startsWith("{\"outcome\":\"full\",\"why\":\"does not fit now: ");
  }

  @Test
  void theMachineFollowsTheSelectorTheNamesAndTheStrategy() {
    assertThat(run(0, "place t/1 --size cpu=3 --matching zone=west")).endsWith("node/b");
    assertThat(run(0, "place t/2 --size cpu=1 --strategy pack:cpu")).endsWith("node/b");
    assertThat(run(0, "place t/3 --size cpu=1 --strategy spread")).endsWith("node/a");
    assertThat(run(0, "place t/4 --size cpu=1 --spread-over zone")).endsWith("node/a");
    assertThat(run(0, "place t/5 --size shares=1 --machines gpu/ --on gpu/b/1")).endsWith("b/1");
    assertThat(run(0, "place t/6 v --size cpu=1 --on node/a --json"))
        .matches("\\{\"outcome\":\"placed\",\"order\":\\d+,.*")
        .endsWith(
            "\"placements\":[{\"key\":{\"text\":\"t/6\"},\"row\":{\"text\":\"t/6\"},"
                + "\"pools\":[{\"text\":\"node/a\"}]}]}");
  }

  @Test
  void aGangIsPlacedWholeOrNotAtAll() {
    assertThat(run(1, "place g --size cpu=5 --gang 2 --together zone --json"))
        .contains("\"never-fits\"");
    assertThat(run(0, "place g --size cpu=1 --gang 2 --strategy pack --different-machines"))
        .hasLineCount(2)
        .contains("placed g/0 on ", "placed g/1 on ", "node/a", "node/b");
    assertThat(run(1, "place g --size cpu=1 --gang 3")).contains("exists already");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "--reserve r/; --reserve needs --wait",
        "--apart zone; need --gang",
        "--gang 2 --apart zone --same-machine; exclude each other",
        "--strategy best; but was 'best'",
        "--strategy pack --spread-over zone; leave out --strategy pack",
        "--devices gpu/{name}/; --devices needs amounts",
        "--names 2:port/{name}; must be from 1 to 1",
        "memory=4; join amounts with commas",
        "--under run/{name}; end it with a separator",
        "v --value-template w; not both",
        "--under {nonsense}/; is not a placeholder"
      })
  void aWrongOptionIsExplained(String options, String explanation) {
    assertThat(run(2, "place t --size cpu=1 " + options)).contains(explanation);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "--machines nodes/; no pool under [nodes/]",
        "--quota quota/shop:memory=1; which has no memory",
        "--quota quota/shop:cpu=7; which exceeds the capacity",
        "--devices gpu/{name}:shares=1; end a template with /"
      })
  void aTaskThatNeverFitsIsToldWhy(String options, String explanation) {
    assertThat(run(1, "place t --size cpu=1 " + options)).contains(explanation);
  }

  @Test
  void aWaitingCallIsListedUntilItIsPlaced() {
    assertThat(run(0, "waiting")).isEqualTo("no call waits");
    run(0, "place old --size cpu=5 --on node/a");
    PlacementRequest large =
        PlacementRequest.of(Key.of("task/large"), Value.of(""), Amounts.of("cpu", 8));
    try (Placer placer = client.placer(List.of(Key.of("node/a")))) {
      PlacementWait wait = PlacementWait.upTo(Duration.ofHours(1));
      var _ = placer.place(large, wait);
      var first = placer.place(large.under("x/"), wait.priority(3).reserving(Key.of("held/")));
      await().until(() -> run(0, "waiting --json").contains("[{\"text\":\"node/a\"}]"));

      assertThat(run(0, "waiting task/ --limit 1"))
          .containsPattern("POSITION +KEY +TASKS +PRIORITY +CALLER +WAITED +LEFT +RESERVED +LACKS")
          .containsPattern("1 +task/large +1 +3 +boss +\\S+ +\\S+ +node/a +.*cpu=8")
          .contains("the first 1 of 2 calls");
      assertThat(run(0, "waiting --json"))
          .hasLineCount(2)
          .startsWith(
              "{\"position\":1,\"key\":{\"text\":\"task/large\"},\"tasks\":1,\"priority\":3,"
                  + "\"caller\":\"boss\",\"waitedMillis\":");
      run(0, "delete old");
      assertThat(first.join().isPlaced()).isTrue();
    }
  }

  @Test
  void anInterruptWithdrawsTheCall() throws Exception {
    run(0, "place old --size cpu=5 --on node/a");
    Path said = folder.resolve("said");
    String words = "place large --size cpu=8 --on node/a --wait 1h --reserve held/ --timeout 600";
    List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
    arguments.add("--addresses=" + store.address());
    List<String> command =
        PlainJvm.launcher(OrdinalMain.class, "-Dordinal.token.file=" + folder.resolve("boss.jwt"))
            .command(arguments);
    Process place =
        Program.of(folder, command.toArray(String[]::new)).redirectOutput(said.toFile()).start();
    try {
      await().until(() -> !place.isAlive() || client.snapshot().get(HELD).isPresent());
    } finally {
      place.toHandle().destroy(); // The JVM treats SIGINT alike, but a background job ignores it.
    }

    assertThat(place.waitFor()).isEqualTo(143);
    assertThat(said).content().contains("ordinal place: interrupted; withdrawing the call");
    await().until(() -> client.snapshot().get(HELD).isEmpty());
    assertThat(run(0, "waiting")).isEqualTo("no call waits");
  }

  @Test
  void aCallNeedsARightOnEverythingThatItNames() {
    store.grant("shop", "shop/", WRITE);
    String place = "place shop/t --size cpu=1 --on node/b";
    assertThat(run("shop", 2, place)).contains("allocate", "node/");
    store.grant("shop", "node/", ALLOCATE);

    assertThat(run("shop", 2, "place other/t --size cpu=1")).contains("write", "other/t");
    assertThat(run("shop", 2, place + " --quota quota/shop")).contains("allocate", "quota/shop");
    assertThat(run("shop", 2, place + " --devices gpu/{name}/:shares=1")).contains("gpu/");
    assertThat(run("shop", 2, place + " --names port/{name}")).contains("port/");
    assertThat(run("shop", 2, place + " --under run/{name}/")).contains("run/");
    assertThat(run("shop", 2, place + " --wait 1h --reserve held/")).contains("held/");
    assertThat(run("shop", 0, place)).isEqualTo("placed shop/t on node/b");
    assertThat(run("shop", 1, "waiting")).contains("read");
    assertThat(run("shop", 0, "waiting shop/")).isEqualTo("no call waits for a task under shop/");
  }

  @Test
  void aReservationEndsWhenItsCallerLosesTheRightToIt() {
    run(0, "place old --size cpu=5 --on node/a");
    store.grant("rash", "rash/", WRITE);
    store.grant("rash", "node/", ALLOCATE);
    PlacementRequest large =
        PlacementRequest.of(Key.of("rash/t"), Value.of(""), Amounts.of("cpu", 8))
            .on(Key.of("node/a"));
    Key reservation = Key.of("rash/held/rash/t");
    try (OrdinalClient rash = store.as("rash").build()) {
      PlacementWait wait = PlacementWait.upTo(Duration.ofHours(1)).reserving(Key.of("rash/held/"));
      var call = rash.placer(List.of(Key.of("node/"))).place(large, wait);
      await().until(() -> client.snapshot().get(reservation).isPresent());

      store.revoke("rash", "rash/", WRITE);

      assertThatThrownBy(call::join).hasMessageContaining("write");
      await().until(() -> client.snapshot().get(reservation).isEmpty());
    }
  }

  @Test
  void aListingShowsOfAnotherCallerOnlyWhatTheReaderMayRead() {
    run(0, "place old --size cpu=5 --on node/a");
    store.grant("guest", "task/", AccessRule.Right.READ);
    PlacementRequest large =
        PlacementRequest.of(Key.of("task/large"), Value.of(""), Amounts.of("cpu", 8));
    try (Placer placer = client.placer(List.of(Key.of("node/a")))) {
      var _ = placer.place(large, PlacementWait.upTo(Duration.ofHours(1)).reserving(HELD));
      await().until(() -> run(0, "waiting --json").contains("[{\"text\":\"node/a\"}]"));

      assertThat(run("guest", 0, "waiting task/"))
          .contains("task/large", "capacity that you may not read")
          .doesNotContain("boss", "node/a");
      store.grant("guest", "node/", AccessRule.Right.READ);
      assertThat(run("guest", 0, "waiting task/")).contains("node/a").doesNotContain("boss");
    }
    await().until(() -> client.snapshot().scan(KeyRange.prefix("held/")).findAny().isEmpty());
  }

  @Test
  void onlyACallWithAFunctionNeedsTheRightToSubscribe() {
    store.grant("blind", "blind/", WRITE);
    store.grant("blind", "node/", ALLOCATE);
    PlacementRequest task =
        PlacementRequest.of(Key.of("blind/t"), Value.of(""), Amounts.of("cpu", 1));
    try (OrdinalClient blind = store.as("blind").build()) {
      Placer placer = blind.placer(List.of(Key.of("node/")));
      var filtered = placer.place(task.where(_ -> true));
      var plain = placer.place(task);

      assertThatThrownBy(filtered::join).hasMessageContaining("subscribe");
      assertThat(plain.join().isPlaced()).isTrue();
    }
  }
}
