package dev.ordinal.server.etcd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class KvNeedsTest {
  private static final Key CACHED = Key.of("cached");
  private static final KvOp GET = new KvOp.Range(KeyRange.of(CACHED), 0, false, RangeOptions.ALL);
  private static final KvOp PUT = new KvOp.Put(Key.of("other"), Value.of(""), 0L, false);

  @Test
  void aReadAfterAPutAlsoLooksUpTheKeyOfThePut() {
    assertThat(replayOf(GET, PUT).looksUpOnly(CACHED::equals)).isTrue();
    assertThat(replayOf(PUT, GET).looksUpOnly(CACHED::equals)).isFalse();
  }

  private static KvNeeds replayOf(KvOp... ops) {
    return KvNeeds.ofReplay(new KvOp.Txn(List.of(), List.of(ops), List.of()), List.of(true));
  }
}
