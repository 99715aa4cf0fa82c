package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.system.BenchRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CompareOptionsTest {
  private static final List<String> SYSTEMS = List.of("ordinal", "etcd", "rival");

  @ParameterizedTest
  @CsvSource({
    "--rows, 'put,get', '--rows must be one of steady, steady-cold, steady-early,"
        + " put, put-unary, put-one, txn, hot-key,"
        + " hot-key-plain, counter, read, subscribers, deliveries, put-100k, txn-100k, pages,"
        + " create-delete, put-4k, put-1m, txn-1m, put-10m, placements-1, pools-1, read-sets-1,"
        + " placements, pools, read-sets, placements-16, pools-16, read-sets-16,"
        + " placements-64, pools-64, placements-256, pools-256, single-1, single-16,"
        + " single-256, placer-1, placer-16, placer-256, placer-batches, long-lived, was ''get'''",
    "--systems, consul, '--systems must be one of ordinal, etcd, rival, was ''consul'''",
    "--keys, 1000001, '--keys above 1,000,000 needs --systems ordinal, was 1,000,001'",
    "--plot, /no/a.svg, '--plot must name a file in a folder that exists, was ''/no/a.svg'''",
    "--plot, a.png, '--plot must end in .svg, was ''a.png'''",
    "--replicas, 2, '--replicas must be 1, 3 or 5, was 2'",
    "--etcd, /no/etcd, '--etcd must name a program, but ''/no/etcd'' cannot be executed'",
    "--valkey, /no/v, '--valkey must name a program, but ''/no/v'' cannot be executed'",
  })
  void aWrongValueIsNamedWithWhatIsAllowed(String option, String value, String problem) {
    assertThat(options(option, value).problems(SYSTEMS)).containsExactly(problem);
  }

  @Test
  void anOptionThatWouldHaveNoEffectIsRefused() {
    assertThat(
            options("--rows=put", "--plot=a.svg", "--replicas=1", "--round-trip=2ms")
                .problems(SYSTEMS))
        .containsExactly(
            "--round-trip needs more than one replica",
            "--plot needs a row of schedulers: add placements to --rows");
  }

  @Test
  void ordinalAloneMayHaveTenMillionKeys() {
    assertThat(options("--systems", "ordinal", "--keys", "10000000").problems(SYSTEMS)).isEmpty();
  }

  @Test
  void withoutOptionsTheLongestRowsAreLeftOut() {
    CompareOptions options = options();

    assertThat(options.problems(SYSTEMS)).isEmpty();
    assertThat(options.rows())
        .contains(BenchRow.STEADY_COLD, BenchRow.PUT_1M, BenchRow.POOLS_16)
        .doesNotContain(
            BenchRow.SINGLE_1,
            BenchRow.PLACER_BATCHES,
            BenchRow.LONG_LIVED,
            BenchRow.PUT_10M,
            BenchRow.POOLS_64,
            BenchRow.PLACEMENTS_256);
    assertThat(SYSTEMS).allMatch(system -> options.starts(system, Set.of(BenchRow.PUT)));
  }

  @Test
  void rowsComeInTheOrderOfTheTable() {
    CompareOptions options = options("--rows", "read,put", "--systems", "etcd");

    assertThat(options.rows()).containsExactly(BenchRow.PUT, BenchRow.READ);
    assertThat(options.starts("ordinal", Set.of(BenchRow.PUT))).isFalse();
  }

  @Test
  void keysOnlyGrowFromRowToRow() {
    CompareOptions options =
        options("--rows", "placements,put,put-1m,put-100k", "--keys", "200000");

    assertThat(options.rows())
        .containsExactly(BenchRow.PUT_100K, BenchRow.PUT, BenchRow.PUT_1M, BenchRow.PLACEMENTS);
  }

  @Test
  void connectionsAreTriedOnlyWhereOneClientHasSeveralOperationsUnderWay() {
    CompareOptions options = options();

    assertThat(options.trials(BenchRow.PUT_1M))
        .extracting(Tuning::connections)
        .containsExactly(1, 6, 16);
    assertThat(options.trials(BenchRow.PUT_ONE)).isEmpty();
    assertThat(options.tuning(BenchRow.PUT_ONE).connections()).isOne();
    assertThat(options.trials(BenchRow.HOT_KEY_PLAIN)).isEmpty();
    assertThat(options.tuning(BenchRow.HOT_KEY_PLAIN).connections()).isEqualTo(16);
  }

  @Test
  void manySchedulersHaveSmallerBatches() {
    assertThat(options().batches(BenchRow.POOLS_16)).containsExactly(128, 32, 8, 2);
    assertThat(options().batches(BenchRow.POOLS_256)).containsExactly(8, 2);
    assertThat(options("--batches=128").batches(BenchRow.POOLS_64)).containsExactly(32);
  }

  @Test
  void theRowsOfSingleTasksIgnoreTheBatches() {
    assertThat(options("--batches=128").batches(BenchRow.SINGLE_16)).containsExactly(1);
  }

  @Test
  void longLivedTasksAreTheSameTasksOnLargerNodes() {
    ClusterTrace usual = options().placing().scenario(BenchRow.POOLS_16, false).trace();
    ClusterTrace large = options().placing().scenario(BenchRow.LONG_LIVED, false).trace();

    assertThat(large.requests()).isEqualTo(usual.requests());
    assertThat(large.nodes()).hasSameSizeAs(usual.nodes());
    assertThat(large.nodes().getLast().cpuMilli())
        .isEqualTo(32 * usual.nodes().getLast().cpuMilli());
  }

  @Test
  void aNamedPeerRunsTheRowsThatPoolsAreComparedWith() {
    assertThat(options("--rows=pools-64", "--systems=ordinal,etcd").rows("etcd", BenchRow.common()))
        .containsExactly(BenchRow.PLACEMENTS_64);
    assertThat(options("--rows=pools-64").starts("etcd", BenchRow.common())).isFalse();
  }

  @Test
  void aSingleSchedulerIsMeasuredOnceForBothPolicies() {
    ScenarioOptions both = options("--both-policies").placing();

    assertThat(both.policies(1)).containsExactly(false);
    assertThat(both.policies(16)).containsExactly(true, false);
    assertThat(options("--both-policies", "--own-nodes").problems(SYSTEMS))
        .containsExactly("--own-nodes and --both-policies exclude each other");
  }

  @Test
  void callersHaveNoPolicyOfOwnNodes() {
    assertThat(options("--rows=pools-16,placer-16", "--both-policies").problems(SYSTEMS))
        .containsExactly(
            "callers own no nodes: measure placer-* without --own-nodes and --both-policies");
  }

  @Test
  void oneNumberOfConnectionsNeedsNoTrial() {
    CompareOptions options = options("--connections", "3");

    assertThat(options.trials(BenchRow.PUT)).isEmpty();
    assertThat(options.tuning(BenchRow.PUT).connections()).isEqualTo(3);
  }

  @Test
  void rowsWarmUpAsLongAsTheSystemsUnlessToldOtherwise() {
    assertThat(options("--warm-up", "7").rowWarmUpSeconds()).isEqualTo(7);
    assertThat(options("--warm-up", "7", "--row-warm-up", "0").rowWarmUpSeconds()).isZero();
  }

  @Test
  void etcdsApiAndTheReferencesAreMeasuredOnlyIfTheyAreNamed() {
    assertThat(List.of("ordinal-etcd", "etcd-plain", "ordinal-untrained", "postgresql", "valkey"))
        .noneMatch(system -> options().starts(system, BenchRow.common()));
    assertThat(options("--systems", "ordinal-etcd").starts("ordinal-etcd", BenchRow.common()))
        .isTrue();
  }

  @Test
  void aSystemWithoutAChosenRowIsNotStarted() {
    CompareOptions options = options("--rows", "counter");

    assertThat(options.starts("etcd", Set.of(BenchRow.PUT))).isFalse();
    assertThat(options.starts("ordinal", Set.of(BenchRow.PUT, BenchRow.COUNTER))).isTrue();
  }

  @Test
  void aRowThatNoChosenSystemCanDoIsRefused() {
    Map<String, Set<BenchRow>> can =
        Map.of("ordinal", Set.of(BenchRow.values()), "etcd", Set.of(BenchRow.PUT));

    assertThat(options("--rows", "put,counter", "--systems", "etcd").impossibleRows(can))
        .containsExactly("no chosen system can do the row counter: add ordinal to --systems");
    assertThat(options("--rows", "put,counter").impossibleRows(can)).isEmpty();
    assertThat(options("--systems", "etcd").impossibleRows(can)).isEmpty();
  }

  private static CompareOptions options(String... arguments) {
    CompareOptions options = new CompareOptions();
    new CommandLine(options).parseArgs(arguments);
    return options;
  }
}
