package dev.ordinal.backup.testing;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.local.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A real S3 server with one bucket. It listens on loopback only, and sends no telemetry. */
public final class SeaweedFs implements AutoCloseable {
  public static final String BUCKET = "backups";
  public static final String CREDENTIALS =
      "[default]\naws_access_key_id = test\naws_secret_access_key = test-secret\n";

  private static final String IDENTITIES =
      """
      {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "test", "secretKey": "test-secret"},
          {"accessKey": "renewed", "secretKey": "renewed-secret"}]}]}
      """;

  private final Process process;
  private final int port;

  /** Skips the test if the program is missing, unless {@code ORDINAL_S3} is {@code required}. */
  public SeaweedFs(Path folder) throws IOException {
    String program = Objects.requireNonNullElse(System.getenv("WEED"), "weed");
    boolean isInstalled =
        Stream.of(System.getenv("PATH").split(":", -1))
            .anyMatch(each -> Files.isExecutable(Path.of(each).resolve(program)));
    assumeTrue(
        isInstalled || "required".equals(System.getenv("ORDINAL_S3")),
        "skipped: needs SeaweedFS: 'weed' on the PATH, or its file in WEED");
    List<Integer> ports = Ports.free(8);
    port = ports.getLast();
    process =
        new ProcessBuilder(command(program, folder, ports.iterator()))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("weed.log").toFile())
            .start();
    try {
      awaitBucket();
    } catch (RuntimeException e) {
      close();
      throw new AssertionError(Files.readString(folder.resolve("weed.log")), e);
    }
  }

  private static List<String> command(String program, Path folder, Iterator<Integer> ports)
      throws IOException {
    Files.writeString(folder.resolve("s3.json"), IDENTITIES);
    String fixed =
        "-logtostderr server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false"
            + " -master.peers=none -master.volumeSizeLimitMB=64 -volume.max=20"
            + " -volume.minFreeSpace=0"
            + " -filer.localSocket=filer.sock -s3 -s3.config=s3.json -s3.localSocket=s3.sock"
            + " -s3.port.iceberg=0";
    List<String> words = new ArrayList<>(List.of(program));
    words.addAll(List.of(fixed.split(" ")));
    for (String part : List.of("master", "volume", "filer", "s3")) {
      words.add("-%s.port.grpc=%d".formatted(part, ports.next()));
      words.add("-%s.port=%d".formatted(part, ports.next()));
    }
    return words;
  }

  private void awaitBucket() {
    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + port))
            .region(Region.US_EAST_1)
            .defaultsMode(DefaultsMode.STANDARD)
            .credentialsProvider(() -> AwsBasicCredentials.create("test", "test-secret"))
            .httpClientBuilder(UrlConnectionHttpClient.builder())
            .build()) {
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() -> s3.createBucket(bucket -> bucket.bucket(BUCKET)) != null);
      // The first write waits until the server has a volume.
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() ->
              s3.putObject(
                      put -> put.bucket(BUCKET).key("up"), RequestBody.fromBytes(new byte[9999]))
                  != null);
    }
  }

  public int port() {
    return port;
  }

  @Override
  public void close() {
    Process _ = process.destroyForcibly().onExit().join();
  }
}
