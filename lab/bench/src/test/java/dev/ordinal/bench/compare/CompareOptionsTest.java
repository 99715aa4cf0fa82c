package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.system.BenchRow;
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
    "--rows, 'put,get', '--rows must be one of put, put-unary, put-one, txn, hot-key, counter,"
        + " read, subscribers, placements, was ''get'''",
    "--systems, consul, '--systems must be one of ordinal, etcd, zookeeper, was ''consul'''",
    "--keys, 1000000, '--keys above 100,000 needs --systems ordinal, was 1,000,000'",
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
  void withoutOptionsEverythingIsMeasured() {
    CompareOptions options = options();

    assertThat(options.problems(SYSTEMS)).isEmpty();
    assertThat(options.rows()).containsExactly(BenchRow.values());
    assertThat(SYSTEMS).allMatch(system -> options.starts(system, Set.of(BenchRow.PUT)));
  }

  @Test
  void rowsComeInTheOrderOfTheTable() {
    CompareOptions options = options("--rows", "read,put", "--systems", "etcd");

    assertThat(options.rows()).containsExactly(BenchRow.PUT, BenchRow.READ);
    assertThat(options.starts("ordinal", Set.of(BenchRow.PUT))).isFalse();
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
        .containsExactly("only ordinal can do the row counter: add ordinal to --systems");
    assertThat(options("--rows", "put,counter").impossibleRows(can)).isEmpty();
    assertThat(options("--systems", "etcd").impossibleRows(can)).isEmpty();
  }

  private static CompareOptions options(String... arguments) {
    CompareOptions options = new CompareOptions();
    new CommandLine(options).parseArgs(arguments);
    return options;
  }
}
