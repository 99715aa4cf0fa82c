package dev.ordinal.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalPathsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3:/bucket/a",
        "s3:bucket",
        "S3://bucket",
        " s3://bucket",
        "s3//bucket",
        "gs://bucket",
        "me@host:/srv",
        "me@host/srv",
        "host:srv",
        "10.0.0.12:90/bucket",
        "[::1]:/srv",
        "\\\\host\\share",
        "//no-such-host/share",
        "bucket.s3.amazonaws.com/a",
        "~/backup"
      })
  void anAddressThatLooksRemoteIsRefused(String address) {
    assertThatThrownBy(() -> new DestinationOptions().destination(address))
        .hasMessageContaining("'%s' is neither a folder", address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"b", "s3/b", "./host:srv", "/mnt/a:b", "//dev/b", "b-2026-12-29T04:19:21+01:00"})
  void aFolderIsAccepted(String address) {
    assertThat(LocalPaths.looksRemote(address)).isFalse();
  }
}
