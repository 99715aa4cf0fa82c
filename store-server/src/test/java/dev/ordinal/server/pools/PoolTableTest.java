package dev.ordinal.server.pools;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.PoolUpdate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a watch is sent. The simulator of the whole system compares that with snapshots. */
class PoolTableTest {
  /** Each page has one pool. */
  private final PoolTable table = new PoolTable(256);

  private PoolTable.Position position = PoolTable.Position.START;

  @Test
  void aWatchGetsOnlyTheNewestUseOfThePoolsThatHaveChanged() throws Exception {
    put("a", "cpu=0/8 gpu=0/1 allocations=0");
    assertThat(next()).isEqualTo("at 1: 0=a[8, 1] [0, 0, 0, 0]");
    put("b", "cpu=0/4 allocations=0");
    assertThat(next()).isEqualTo("at 2: 1=b[4] [1, 0, 0]");

    put("a", "cpu=1/8 gpu=0/1 allocations=1");
    put("a", "cpu=7/8 gpu=1/1 allocations=2");

    assertThat(next()).isEqualTo("at 4: [0, 2, 7, 1]");
    assertThat(next()).isEqualTo("at 4: []");
  }

  @Test
  void aPoolThatIsResizedOrClosedIsDefinedAgain() throws Exception {
    put("a", "cpu=0/8 allocations=0");
    next();

    put("a", "cpu=0/9 allocations=0");
    put("a", "cpu=2/9 allocations=1");
    assertThat(next()).isEqualTo("at 3: 0=a[9] [0, 1, 2]");
    put("a", "cpu=2/9 allocations=1 closed");
    assertThat(next()).isEqualTo("at 4: 0=a[9]closed [0, 1, 2]");
  }

  @Test
  void labelsAreSentOnlyWhenTheyChange() throws Exception {
    put("a", "cpu=0/8 allocations=0 label:rack:7 label:zone:a");
    assertThat(next()).isEqualTo("at 1: 0=a[8],rack=7,zone=a [0, 0, 0]");
    put("a", "cpu=2/8 allocations=1 label:rack:7 label:zone:a");
    assertThat(next()).isEqualTo("at 2: [0, 1, 2]");
    put("a", "cpu=2/8 allocations=1 label:zone:b");
    assertThat(next()).isEqualTo("at 3: 0=a[8],zone=b [0, 1, 2]");
  }

  @Test
  void theLastPageAddsWhatHasChangedSinceTheFirst() throws Exception {
    List.of("a", "b", "c").forEach(key -> put(key, "cpu=0/8 allocations=0"));

    assertThat(next()).isEqualTo("page: 0=a[8] [0, 0, 0]");
    put("a", "cpu=5/8 allocations=1");
    assertThat(next()).isEqualTo("page: 1=b[8] [1, 0, 0]");
    assertThat(next()).isEqualTo("at 4: 2=c[8] [2, 0, 0, 0, 1, 5]");
  }

  @Test
  void manyNewPoolsArriveInPages() throws Exception {
    PoolTable paged = new PoolTable(1_000);
    PoolTable.Step step = paged.stepFrom(PoolTable.Position.START);
    KeyState pool =
        new KeyState.Pool(ResourcePool.parse("cpu=0/8 allocations=0".getBytes(US_ASCII)));
    List<Row> rows =
        IntStream.range(0, 100)
            .mapToObj(i -> new Row(Key.of("pool/" + i), new Version(1, pool)))
            .toList();
    assertThat(paged.take(new FeedEvent.State(1, rows, true))).isTrue();

    int defined = 0;
    do {
      step = paged.stepFrom(step.position());
      assertThat(step.update().getDefinitionsCount()).isBetween(1, 4);
      defined += step.update().getDefinitionsCount();
    } while (!step.update().hasOrder());

    assertThat(defined).isEqualTo(100);
  }

  @Test
  void poolsThatComeAndGoLeaveNothingBehind() throws Exception {
    put("a", "cpu=0/8 allocations=0");
    next();
    long bytes = table.bytes();

    set("a", KeyState.DELETED);
    assertThat(next()).isEqualTo("at 2: 0=[] []");
    put("b", "cpu=0/8 allocations=0");
    set("b", KeyState.DELETED);
    put("c", "cpu=0/8 allocations=0");

    assertThat(next()).isEqualTo("at 5: 0=c[8] [0, 0, 0]");
    assertThat(table.bytes()).isEqualTo(bytes);
  }

  private void put(String key, String pool) {
    set(key, new KeyState.Pool(ResourcePool.parse(pool.getBytes(US_ASCII))));
  }

  private void set(String key, KeyState state) {
    long order = table.order() + 1;
    Row row = new Row(Key.of(key), new Version(order, state, KeyAge.UNKNOWN, Version.NO_LEASE));
    assertThat(table.take(new FeedEvent.State(order, List.of(row), true))).isTrue();
  }

  /** The next update as its client reads it: the order ID, the definitions, and the uses. */
  private String next() throws InvalidProtocolBufferException {
    PoolTable.Step step = table.stepFrom(position);
    position = step.position();
    PoolUpdate update = PoolUpdate.parseFrom(step.update().toByteString());
    return (update.hasOrder() ? "at " + update.getOrder() + ": " : "page: ")
        + update.getDefinitionsList().stream()
            .map(pool ->
                "%d=%s%s%s%s "
                    .formatted(
                        pool.getNumber(),
                        pool.getKey().toStringUtf8(),
                        pool.getCapacitiesList(),
                        pool.getLabelsList().stream()
                            .map(label -> "," + label.getName() + "=" + label.getValue())
                            .collect(Collectors.joining()),
                        pool.getClosed() ? "closed" : ""))
            .collect(Collectors.joining())
        + update.getUsesList();
  }
}
