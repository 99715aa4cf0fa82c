package dev.ordinal.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DestinationOptionsTest {
  private static final URI S3 = URI.create("http://127.0.0.1:1");
  private static final URI OTHER = URI.create("http://127.0.0.1:2");
  private static final PortableDestination.S3 FORMER =
      new PortableDestination.S3(
          S3, "north", Optional.of(new PortableDestination.AccessKey("id", "secret")));

  private static Optional<PortableDestination.S3> repeat(String address, String... options) {
    return repeat(Map.of(), address, options);
  }

  private static Optional<PortableDestination.S3> repeat(
      Map<String, String> environment, String address, String... options) {
    return CommandLine.populateCommand(new DestinationOptions(), options)
        .portable(address, Optional.of(FORMER), environment)
        .s3();
  }

  @Test
  void theEndpointOfS3GoesBeforeThatOfAllServices() {
    Map<String, String> environment = new HashMap<>(Map.of("AWS_ENDPOINT_URL", OTHER.toString()));
    assertThat(DestinationOptions.endpointIn(environment)).contains(OTHER);
    environment.put("AWS_ENDPOINT_URL_S3", S3.toString());
    assertThat(DestinationOptions.endpointIn(environment)).contains(S3);
  }

  @Test
  void variablesReplaceStoredOptionsOnlyBesideAnEndpoint() {
    assertThat(repeat(Map.of("AWS_REGION", "south", "AWS_ACCESS_KEY_ID", "own"), "s3://b/p"))
        .contains(FORMER);
    assertThat(
            repeat(Map.of("AWS_REGION", "south", "AWS_ENDPOINT_URL", OTHER.toString()), "s3://b/p"))
        .contains(new PortableDestination.S3(OTHER, "south", FORMER.key()));
  }

  @Test
  void variablesRenewTheStoredKey() {
    Map<String, String> key = Map.of("AWS_ACCESS_KEY_ID", "new", "AWS_SECRET_ACCESS_KEY", "word");
    assertThat(repeat(key, "s3://b/p", "--s3-endpoint=" + S3).orElseThrow().key())
        .contains(new PortableDestination.AccessKey("new", "word"));
  }

  @Test
  void omittedOptionsKeepTheirValues() {
    assertThat(repeat("s3://b/p")).contains(FORMER);
    assertThat(repeat("s3://b/p", "--s3-endpoint=" + OTHER))
        .contains(new PortableDestination.S3(OTHER, "north", FORMER.key()));
    assertThat(repeat("s3://b/p", "--s3-role", "--s3-region=south"))
        .contains(new PortableDestination.S3(S3, "south", Optional.empty()));
    assertThat(repeat("folder")).isEmpty();
  }
}
