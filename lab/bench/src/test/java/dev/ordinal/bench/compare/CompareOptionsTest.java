package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.system.BenchRow;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CompareOptionsTest {
  private static final List<String> SYSTEMS = List.of("ordinal", "etcd", "zookeeper");

  @ParameterizedTest
  @CsvSource({
    "--rows, 'put,get', '--rows must be one of steady, steady-cold,"
        + " put, put-unary, put-one, txn, hot-key,"
        + " hot-key-plain, counter, read, subscribers, deliveries, put-100k, txn-100k, pages,"
        + " create-delete, put-4k, put-1m, txn-1m, put-10m, placements, was ''get'''",
    "--systems, consul, '--systems must be one of ordinal, etcd, zookeeper, was ''consul'''",
    "--keys, 1000001, '--keys above 1,000,000 needs --systems ordinal, was 1,000,001'",
    "--replicas, 2, '--replicas must be 1, 3 or 5, was 2'",
    "--etcd, /no/etcd, '--etcd must name a program, but ''/no/etcd'' cannot be executed'",
  })
  void aWrongValueIsNamedWithWhatIsAllowed(String option, String value, String problem) {
    assertThat(options(option, value).problems(SYSTEMS)).containsExactly(problem);
  }

  @Test
  void ordinalAloneMayHaveTenMillionKeys() {
    assertThat(options("--systems", "ordinal", "--keys", "10000000").problems(SYSTEMS)).isEmpty();
  }

  @Test
  void withoutOptionsEverythingButTenMillionKeysIsMeasured() {
    CompareOptions options = options();

    assertThat(options.problems(SYSTEMS)).isEmpty();
    assertThat(options.rows())
        .containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(BenchRow.PUT_10M)));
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
  void aSystemIsSizedForTheRowsThatItDoes() {
    CompareOptions options = options("--rows", "put,put-1m,put-10m");

    assertThat(options.setup(BenchRow.common()).keys()).isEqualTo(1_000_000);
  }

  @Test
  void connectionsAreTriedOnlyWhereOneClientHasSeveralOperationsUnderWay() {
    CompareOptions options = options();

    assertThat(options.trials(BenchRow.PUT_1M)).containsExactly(1, 6, 16);
    assertThat(options.trials(BenchRow.PUT_ONE)).isEmpty();
    assertThat(options.connections(BenchRow.PUT_ONE)).isOne();
    assertThat(options.trials(BenchRow.HOT_KEY_PLAIN)).isEmpty();
    assertThat(options.connections(BenchRow.HOT_KEY_PLAIN)).isEqualTo(16);
  }

  @Test
  void oneNumberOfConnectionsNeedsNoTrial() {
    CompareOptions options = options("--connections", "3");

    assertThat(options.trials(BenchRow.PUT)).isEmpty();
    assertThat(options.connections(BenchRow.PUT)).isEqualTo(3);
  }

  @Test
  void rowsWarmUpAsLongAsTheSystemsUnlessToldOtherwise() {
    assertThat(options("--warm-up", "7").rowWarmUpSeconds()).isEqualTo(7);
    assertThat(options("--warm-up", "7", "--row-warm-up", "0").rowWarmUpSeconds()).isZero();
  }

  @Test
  void etcdsApiIsMeasuredOnlyIfItIsNamed() {
    assertThat(options().starts("ordinal-etcd", BenchRow.common())).isFalse();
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
