package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.manager.model.MachineFault;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullFailureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REGISTRY | 500 | Get "https://r/v2/": dial tcp 10.0.0.1:443: connect: connection refused
          REGISTRY | 500 | request canceled (Client.Timeout exceeded while awaiting headers)
          REGISTRY | 500 | Get "https://r/v2/": net/http: TLS handshake timeout
          REGISTRY | 500 | received unexpected HTTP status: 503 Service Unavailable
          REGISTRY | 500 | unexpected status from HEAD request to https://r/v2/a: 502 Bad Gateway
          REGISTRY | 0   | toomanyrequests: the limit is reached
          REGISTRY | 500 | lookup r on 127.0.0.53:53: server misbehaving
          REGISTRY | 0   | unexpected EOF
          MISMATCH | 0   | failed to register layer: write /lib/a: no space left on device
          NONE     | 500 | lookup r on 127.0.0.53:53: no such host
          NONE     | 500 | Head "https://r:5000/v2/timeout/manifests/503": unauthorized
          NONE     | 404 | manifest for r/toomanyrequests:503 not found
          NONE     | 400 | invalid reference format: repository name (Connection refused)
          """)
  void onlySilenceAndTheDiskAreFaults(String fault, int status, String message) {
    assertThat(PullFailure.of(new Engine.Refused(status, message)).fault())
        .isEqualTo(
            Map.of("REGISTRY", MachineFault.REGISTRY, "MISMATCH", MachineFault.MISMATCH)
                .get(fault));
  }

  @Test
  void aRepeatedOffsetIsNoProgress() {
    PullProgress pull = new PullProgress();
    assertThat(
            Stream.of(
                    "{'id': 'a', 'status': 'Pulling fs layer'}",
                    "{'id': 'a', 'status': 'Downloading', 'progressDetail': {'current': 5}}",
                    "{'id': 'b', 'status': 'Downloading', 'progressDetail': {'current': 2}}",
                    "{'id': 'a', 'status': 'Downloading', 'progressDetail': {'current': 5}}",
                    "{'id': 'a', 'status': 'Pulling fs layer'}",
                    "{'id': 'a', 'status': 'Extracting', 'progressDetail': {'current': 1}}")
                .map(line -> pull.read(SamplePayloads.json(line)).name()))
        .containsExactly("STEP", "BYTES", "BYTES", "NONE", "NONE", "BYTES");
  }
}
