package dev.ordinal.backup.destination;

import com.google.common.collect.Maps;
import dev.ordinal.backup.error.BackupException.Kind;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach a destination in S3: a picocli mixin. */
public class DestinationOptions {
  /** The first that is set counts. A cluster's profile points the second at its manager. */
  private static final List<String> ENDPOINT_VARIABLES =
      List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");

  private static final String REGION_VARIABLE = "AWS_REGION";
  private static final String USUAL_REGION = "us-east-1";

  @Option(
      names = "--s3-endpoint",
      paramLabel = "URL",
      description =
          "The server of a backup in s3://BUCKET/PREFIX. Default: AWS_ENDPOINT_URL_S3, or"
              + " AWS_ENDPOINT_URL.")
  private @Nullable URI endpoint;

  @Option(
      names = "--s3-region",
      paramLabel = "REGION",
      description = "The bucket's region. Default: AWS_REGION, or us-east-1.")
  private @Nullable String region;

  @Option(
      names = "--s3-credentials",
      paramLabel = "FILE",
      description =
          "An AWS credentials file with a profile 'default'. Default: AWS_ACCESS_KEY_ID and"
              + " AWS_SECRET_ACCESS_KEY.")
  private @Nullable Path credentials;

  @Option(
      names = "--s3-role",
      description = "Get credentials from the metadata address of this instance or container.")
  private boolean role;

  /** Opens {@code address}: a folder, or {@code s3://BUCKET/PREFIX}. */
  public Destination destination(String address) {
    if (address.startsWith(S3Destination.SCHEME)) {
      return new S3Destination(
          address,
          endpoint(address, System.getenv()),
          region(System.getenv()),
          S3Credentials.of(credentials, role, System.getenv()));
    }
    if (address.isBlank() || LocalPaths.looksRemote(address)) {
      throw Kind.INVALID.of(
          "'%s' is neither a folder nor s3://BUCKET/PREFIX; mount the disk of another machine"
              + " first, and begin the path of a folder with / or ./",
          address);
    }
    if (isS3Given()) {
      throw Kind.INVALID.of(
          "%s is a folder, so the options --s3-* do not apply; write s3://BUCKET/PREFIX", address);
    }
    return new FolderDestination(Path.of(address));
  }

  /** Resolves the defaults and reads the credentials, so that another machine can open it. */
  public PortableDestination portable(String address) {
    if (!address.startsWith(S3Destination.SCHEME)) {
      destination(address).close();
      return new PortableDestination(
          Path.of(address).toAbsolutePath().normalize().toString(), Optional.empty());
    }
    Map<String, String> variables = System.getenv();
    return inS3(
        address,
        new PortableDestination.S3(
            endpoint(address, variables),
            region(variables),
            S3Credentials.lasting(credentials, role, variables)));
  }

  /**
   * Resolves a destination whose options may be stored already.
   *
   * @param stored gives what neither an option nor a variable has
   * @param environment the variables that may replace stored options. They count only if an option
   *     or one of them names the endpoint, because a region or key alone may be for another service
   */
  public PortableDestination portable(
      String address, Optional<PortableDestination.S3> stored, Map<String, String> environment) {
    if (stored.isEmpty() || !address.startsWith(S3Destination.SCHEME)) {
      return portable(address);
    }
    boolean hasEndpoint = endpoint != null || endpointIn(environment).isPresent();
    Map<String, String> variables =
        hasEndpoint ? Maps.filterValues(environment, value -> !value.isBlank()) : Map.of();
    boolean hasRegion = region != null || variables.containsKey(REGION_VARIABLE);
    boolean hasKey = credentials != null || role || variables.containsKey("AWS_ACCESS_KEY_ID");
    return inS3(
        address,
        new PortableDestination.S3(
            hasEndpoint ? endpoint(address, variables) : stored.get().endpoint(),
            hasRegion ? region(variables) : stored.get().region(),
            hasKey ? S3Credentials.lasting(credentials, role, variables) : stored.get().key()));
  }

  private static PortableDestination inS3(String address, PortableDestination.S3 access) {
    return new PortableDestination(address.replaceFirst("(?<=[^/:])/+$", ""), Optional.of(access));
  }

  /** Whether one of the options for S3 was given. */
  public final boolean isS3Given() {
    return endpoint != null || region != null || credentials != null || role;
  }

  private URI endpoint(String address, Map<String, String> environment) {
    URI url =
        Optional.ofNullable(endpoint)
            .or(() -> endpointIn(environment))
            .orElseThrow(() ->
                Kind.INVALID.of(
                    "%s needs --s3-endpoint or %s, such as https://s3.eu-west-1.amazonaws.com",
                    address, ENDPOINT_VARIABLES.getFirst()));
    if (url.getHost() == null
        || !Set.of("http", "https").contains(String.valueOf(url.getScheme()))) {
      throw Kind.INVALID.of("the S3 endpoint '%s' is no URL such as https://HOST:PORT", url);
    }
    return url;
  }

  static Optional<URI> endpointIn(Map<String, String> environment) {
    return ENDPOINT_VARIABLES.stream()
        .map(name -> environment.getOrDefault(name, ""))
        .filter(value -> !value.isBlank())
        .findFirst()
        .map(URI::create);
  }

  private String region(Map<String, String> environment) {
    String given = region == null ? environment.get(REGION_VARIABLE) : region;
    return given == null || given.isBlank() ? USUAL_REGION : given;
  }
}
