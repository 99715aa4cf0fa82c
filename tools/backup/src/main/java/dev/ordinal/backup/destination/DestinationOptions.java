package dev.ordinal.backup.destination;

import dev.ordinal.backup.error.BackupException.Kind;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach a destination in S3: a picocli mixin. */
public class DestinationOptions {
  private static final String ENDPOINT_VARIABLE = "AWS_ENDPOINT_URL";
  private static final String REGION_VARIABLE = "AWS_REGION";
  private static final String USUAL_REGION = "us-east-1";

  @Option(
      names = "--s3-endpoint",
      paramLabel = "URL",
      description = "The server of a backup in s3://BUCKET/PREFIX. Default: AWS_ENDPOINT_URL.")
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
          address, endpoint(address), region(), S3Credentials.of(credentials, role));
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
    destination(address).close();
    if (!address.startsWith(S3Destination.SCHEME)) {
      return new PortableDestination(
          Path.of(address).toAbsolutePath().normalize().toString(), Optional.empty());
    }
    return new PortableDestination(
        address.replaceFirst("/+$", ""),
        Optional.of(
            new PortableDestination.S3(
                endpoint(address),
                region(),
                role ? Optional.empty() : Optional.of(S3Credentials.lasting(credentials)))));
  }

  /** Whether one of the options for S3 was given. */
  public final boolean isS3Given() {
    return endpoint != null || region != null || credentials != null || role;
  }

  private URI endpoint(String address) {
    String variable = System.getenv(ENDPOINT_VARIABLE);
    if (endpoint == null && (variable == null || variable.isBlank())) {
      throw Kind.INVALID.of(
          "%s needs --s3-endpoint or %s, such as https://s3.eu-west-1.amazonaws.com",
          address, ENDPOINT_VARIABLE);
    }
    URI url = endpoint == null ? URI.create(variable) : endpoint;
    if (url.getHost() == null
        || !Set.of("http", "https").contains(String.valueOf(url.getScheme()))) {
      throw Kind.INVALID.of("the S3 endpoint '%s' is no URL such as https://HOST:PORT", url);
    }
    return url;
  }

  private String region() {
    String given = region == null ? System.getenv(REGION_VARIABLE) : region;
    return given == null || given.isBlank() ? USUAL_REGION : given;
  }
}
