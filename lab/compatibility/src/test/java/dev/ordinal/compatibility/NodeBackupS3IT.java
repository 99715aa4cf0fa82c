package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.backup.testing.SeaweedFs;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's profile and its backup in S3 use the same variables of AWS. */
@Tag("backup")
@Tag("long")
@EnabledOnOs(OS.LINUX)
@Tag("heavy")
class NodeBackupS3IT {
  private static final String SET =
      "./ordinal node backup set s3://" + SeaweedFs.BUCKET + "/cluster";

  @Test
  void onlyTheOperatorsVariablesChangeTheAccessAndVerifyIgnoresThem(
      @TempDir Path folder, @TempDir Path bucket) throws Exception {
    Files.writeString(folder.resolve("credentials"), SeaweedFs.CREDENTIALS);
    Files.writeString(folder.resolve("passphrase"), "a passphrase of some length");
    LoopbackServer server = new LoopbackServer(folder);
    try (SeaweedFs s3 = new SeaweedFs(bucket);
        AutoCloseable _ = server::stop) {
      server.start("--replica memory=512m");
      String endpoint = "http://127.0.0.1:" + s3.port();
      String set = SET + " --s3-endpoint " + endpoint;
      server.run(set + " --s3-credentials credentials --passphrase-file passphrase");

      assertThat(server.run(SET)).contains(endpoint + " with the access key test");
      assertThat(
              server.run("AWS_ACCESS_KEY_ID=renewed AWS_SECRET_ACCESS_KEY=renewed-secret " + set))
          .contains("with the access key renewed");
      assertThat(
              server.run(
                  "AWS_ENDPOINT_URL_S3=$AWS_ENDPOINT_URL"
                      + " ./ordinal node backup verify --passphrase-file passphrase"))
          .contains("verified");
    }
  }
}
