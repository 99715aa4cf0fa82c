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
          S3Credentials.of(credentials, role));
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

  /**
   * Resolves the defaults and reads the credentials, so that another machine can open it.
   *
   * @param former gives what neither an option nor {@link #variablesOfRepeat} has
   */
  public PortableDestination portable(String address, Optional<PortableDestination.S3> former) {
    return portable(address, former, System.getenv());
  }

  PortableDestination portable(
      String address, Optional<PortableDestination.S3> former, Map<String, String> environment) {
    if (!address.startsWith(S3Destination.SCHEME)) {
      destination(address).close();
      return new PortableDestination(
          Path.of(address).toAbsolutePath().normalize().toString(), Optional.empty());
    }
    Map<String, String> variables = variablesOfRepeat(environment);
    boolean hasEndpoint = endpoint != null || endpointIn(variables).isPresent();
    boolean hasRegion = region != null || variables.containsKey(REGION_VARIABLE);
    boolean hasKey = credentials != null || role || variables.containsKey("AWS_ACCESS_KEY_ID");
    PortableDestination.S3 access =
        new PortableDestination.S3(
            hasEndpoint || former.isEmpty()
                ? endpoint(address, environment)
                : former.get().endpoint(),
            hasRegion || former.isEmpty() ? region(environment) : former.get().region(),
            hasKey || former.isEmpty()
                ? S3Credentials.lasting(credentials, role)
                : former.get().key());
    return new PortableDestination(address.replaceFirst("(?<=[^/:])/+$", ""), Optional.of(access));
  }

  /**
   * Returns the variables that replace stored options. A region and a key are meant for this backup
   * only if an endpoint is named too, and if a cluster's profile has not set them for its manager.
   */
  private Map<String, String> variablesOfRepeat(Map<String, String> environment) {
    Map<String, String> set = Maps.filterValues(environment, value -> !value.isBlank());
    boolean isProfile =
        set.keySet().containsAll(List.of("ORDINAL_ADDRESSES", "AWS_ENDPOINT_URL", "AWS_CA_BUNDLE"));
    if (isProfile) {
      return Maps.filterKeys(set, ENDPOINT_VARIABLES.getFirst()::equals);
    }
    return endpoint != null || endpointIn(set).isPresent() ? set : Map.of();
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
