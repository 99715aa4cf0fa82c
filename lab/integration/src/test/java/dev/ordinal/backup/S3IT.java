package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.archive.ArchiveOptions;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.testing.SeaweedFs;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("backup")
class S3IT {
  @TempDir private static Path shared;
  @TempDir private Path folder;

  private static @Nullable SeaweedFs server;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    server = new SeaweedFs(shared);
    port = server.port();
    Files.writeString(shared.resolve("credentials"), SeaweedFs.CREDENTIALS);
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  private static String[] options(int port) {
    return new String[] {
      "--s3-endpoint=http://127.0.0.1:" + port, "--s3-credentials=" + shared.resolve("credentials")
    };
  }

  private static Destination open(String prefix, int port) {
    return CommandLine.populateCommand(new ArchiveOptions(), options(port))
        .destination("s3://" + SeaweedFs.BUCKET + "/" + prefix);
  }

  private static Typed backup(Object... words) {
    return Typed.backup(Stream.concat(Stream.of(words), Stream.of(options(port))).toArray());
  }

  private static byte[] noise(int seed) {
    byte[] bytes = new byte[1 << 20];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  @Test
  void aListingHasAllPagesAndNothingOfANeighbour() {
    List<String> names = IntStream.range(0, 1_010).mapToObj("journal/%04d"::formatted).toList();
    try (Destination paged = open("paged", port);
        Destination neighbour = open("paged-too/", port)) {
      names.parallelStream().forEach(name -> paged.put(name, new byte[0]));
      neighbour.putIfAbsent("head", new byte[] {1});
      neighbour.putIfAbsent("head", new byte[] {2});
      assertThat(paged.list("")).map(StoredObject::name).isEqualTo(names);
      assertThat(neighbour.get("head").orElseThrow()).containsExactly(1);
    }
  }

  @Test
  void transfersThatAreCutOffAreRetriedAndLeaveNoPart() throws IOException {
    try (CuttingProxy proxy = new CuttingProxy(port);
        Destination flaky = open("flaky", proxy.port())) {
      proxy.cut(2);
      flaky.put("piece", noise(1));
      assertThat(proxy.cutsLeft()).isZero();
      proxy.cut(2);
      assertThat(flaky.get("piece").orElseThrow()).isEqualTo(noise(1));
      assertThat(proxy.cutsLeft()).isZero();

      proxy.cut(1_000);
      assertThatThrownBy(() -> flaky.put("piece", noise(2)))
          .hasMessageContaining("cannot write s3://backups/flaky/piece");
      proxy.cut(0);
      assertThat(flaky.get("piece").orElseThrow()).isEqualTo(noise(1));
    }
  }

  @Test
  void allVerbsWorkOnABucket() {
    String address = "s3://backups/my store";
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        Destination bucket = open("my store", port);
        Following following = new Following(store.addresses(), bucket, Following.USUAL)) {
      for (int i = 0; i < 6; i++) {
        var _ = client.commit(Transaction.blind().put(Key.of("k" + i), Value.of(noise(i))).build());
      }
      following.awaitOrder(client.snapshot().order().value());
      backup("save", address, "--addresses", store.addresses().getFirst()).endedWith(0);
    }
    assertThat(backup("verify", address).endedWith(0))
        .containsPattern("journal .* as in the store");
    assertThat(backup("prune", address, "--keep", "0s").endedWith(0)).contains("deleted 1 base");
    assertThat(backup("restore", address, "--to", "latest", "--data", folder).endedWith(0))
        .contains("restored 6 rows");
  }

  @Test
  void aWrongSecretOrBucketIsNamed() throws IOException {
    assertThat(backup("list", "s3://absent/x").endedWith(2)).contains("there is no bucket absent");
    Path wrong =
        Files.writeString(folder.resolve("wrong"), SeaweedFs.CREDENTIALS.replace("-secret", "-x"));
    assertThat(
            Typed.backup("list", "s3://backups/x", options(port)[0], "--s3-credentials", wrong)
                .endedWith(1))
        .contains("check the credentials");
  }
}
