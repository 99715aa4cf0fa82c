package dev.ordinal.journal.keys;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.ordinal.microbench.Microbenchmark;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;

/** Hashes a key of 20 bytes with a secret. */
public class KeyHashBenchmark extends Microbenchmark {
  private final HashFunction sipHash = Hashing.sipHash24(1, 2);
  private final byte[] key = "bench/key/0000000001".getBytes(StandardCharsets.UTF_8);

  @Benchmark
  public int handWritten() {
    return KeyIndex.hash(key, 0, key.length);
  }

  @Benchmark
  public int guavaSipHash() {
    return sipHash.hashBytes(key, 0, key.length).asInt();
  }
}
