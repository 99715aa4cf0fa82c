package dev.ordinal.backup.destination;

import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * A prefix in an S3 bucket. Pieces are small enough for one request each, so an upload that is cut
 * off leaves nothing behind. The client reads no settings from the user's AWS files.
 */
final class S3Destination implements Destination {
  static final String SCHEME = "s3://";

  private static final int ATTEMPTS_MAX = 6;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

  private static final int FORBIDDEN = 403;
  private static final int PRECONDITION_FAILED = 412;
  private static final int NOT_IMPLEMENTED = 501;

  private final S3Client client;
  private final URI endpoint;
  private final String bucket;

  /** Empty, or ends with a slash. */
  private final String prefix;

  /**
   * @param address {@code s3://BUCKET/PREFIX}
   */
  S3Destination(String address, URI endpoint, String region, AwsCredentialsProvider credentials) {
    String[] parts = address.substring(SCHEME.length()).replaceAll("/+$", "").split("/", 2);
    if (parts[0].isEmpty()) {
      throw Kind.INVALID.of("'%s' names no bucket; write s3://BUCKET/PREFIX", address);
    }
    this.bucket = parts[0];
    this.prefix = parts.length == 1 ? "" : parts[1] + "/";
    this.endpoint = endpoint;
    this.client = connect(endpoint, region, credentials);
  }

  private static S3Client connect(URI endpoint, String region, AwsCredentialsProvider credentials) {
    return S3Client.builder()
        .endpointOverride(endpoint)
        .region(Region.of(region))
        .credentialsProvider(credentials)
        // The mode `auto`, which the environment can set, would ask the metadata address.
        .defaultsMode(DefaultsMode.STANDARD)
        // Other servers than Amazon's seldom have a host name for each bucket.
        .forcePathStyle(!endpoint.getHost().endsWith(".amazonaws.com"))
        // Not every server knows the newer checksums, or chunked uploads. All know Content-MD5.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
        .httpClientBuilder(
            UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT))
        .overrideConfiguration(all ->
            all.defaultProfileFile(ProfileFile.aggregator().build())
                .apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                .retryStrategy(
                    AwsRetryStrategy.standardRetryStrategy().toBuilder()
                        .maxAttempts(ATTEMPTS_MAX)
                        .build()))
        .build();
  }

  @Override
  public void put(String name, byte[] content) {
    try {
      client.putObject(upload(name, content).build(), body(content));
    } catch (RuntimeException e) {
      throw failure("write", name, e);
    }
  }

  @Override
  public void putIfAbsent(String name, byte[] content) {
    try {
      client.putObject(upload(name, content).ifNoneMatch("*").build(), body(content));
    } catch (RuntimeException e) {
      int status = e instanceof S3Exception answer ? answer.statusCode() : 0;
      if (status != PRECONDITION_FAILED && status != NOT_IMPLEMENTED) {
        throw failure("write", name, e);
      }
      if (status == NOT_IMPLEMENTED && get(name).isEmpty()) {
        put(name, content);
      }
    }
  }

  private PutObjectRequest.Builder upload(String name, byte[] content) {
    return PutObjectRequest.builder()
        .bucket(bucket)
        .key(prefix + name)
        .contentMD5(Base64.getEncoder().encodeToString(Md5Utils.computeMD5Hash(content)));
  }

  private static RequestBody body(byte[] content) {
    return RequestBody.fromContentProvider(
        () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
  }

  @Override
  public Optional<byte[]> get(String name) {
    try {
      byte[] content =
          client.getObject(get -> get.bucket(bucket).key(prefix + name), S3Destination::download);
      if (content.length > OBJECT_BYTES_MAX) {
        throw Kind.DAMAGED.of("%s is larger than any piece of a backup", addressOf(name));
      }
      return Optional.of(content);
    } catch (NoSuchKeyException _) {
      return Optional.empty();
    } catch (RuntimeException e) {
      throw failure("read", name, e);
    }
  }

  /** A download that is cut off must be retried: it would look like a damaged piece. */
  private static byte[] download(GetObjectResponse response, InputStream in) {
    try {
      byte[] content = in.readNBytes(OBJECT_BYTES_MAX + 1);
      long expected = Objects.requireNonNullElse(response.contentLength(), 0L);
      if (content.length < Math.min(expected, OBJECT_BYTES_MAX)) {
        throw new IOException("received %d of %d bytes".formatted(content.length, expected));
      }
      return content;
    } catch (IOException e) {
      throw RetryableException.create("the download was cut off: " + e.getMessage(), e);
    }
  }

  @Override
  public List<StoredObject> list(String folder) {
    try {
      return client
          .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + folder))
          .stream()
          .flatMap(page -> page.contents().stream())
          // Some servers and consoles list folders as objects.
          .filter(object -> !object.key().endsWith("/"))
          .map(object ->
              new StoredObject(
                  object.key().substring(prefix.length()), object.size(), object.lastModified()))
          .sorted(Comparator.comparing(StoredObject::name))
          .toList();
    } catch (RuntimeException e) {
      throw failure("list", folder, e);
    }
  }

  @Override
  public void delete(String name) {
    try {
      client.deleteObject(delete -> delete.bucket(bucket).key(prefix + name));
    } catch (NoSuchKeyException _) {
      // Amazon reports success here, and other servers do not.
    } catch (RuntimeException e) {
      throw failure("delete", name, e);
    }
  }

  /** The SDK also throws plain exceptions, for example at an answer that it cannot parse. */
  private BackupException failure(String action, String name, RuntimeException cause) {
    String failed = "cannot %s %s at %s: ".formatted(action, addressOf(name), endpoint);
    return switch (cause) {
      case BackupException own -> own;
      case S3Exception answer when hasExpired(answer) ->
          new BackupException(
              Kind.UNAVAILABLE, failed + reason(answer) + "; renew the credentials", cause);
      case NoSuchBucketException _ ->
          new BackupException(
              Kind.INVALID, failed + "there is no bucket " + bucket + "; create it first", cause);
      case S3Exception denied when denied.statusCode() == FORBIDDEN ->
          new BackupException(
              Kind.REFUSED,
              failed + reason(denied) + "; check the credentials and the bucket's policy",
              cause);
      case S3Exception answer when isRequestWrong(answer) ->
          new BackupException(
              Kind.INVALID,
              failed + reason(answer) + "; check --s3-endpoint and --s3-region",
              cause);
      default -> new BackupException(Kind.UNAVAILABLE, failed + cause.getMessage(), cause);
    };
  }

  private static boolean hasExpired(S3Exception answer) {
    return Set.of("ExpiredToken", "TokenRefreshRequired")
        .contains(String.valueOf(answer.awsErrorDetails().errorCode()));
  }

  private static boolean isRequestWrong(S3Exception answer) {
    return answer.statusCode() < 500
        && !answer.isThrottlingException()
        && !answer.isRetryableException();
  }

  private static String reason(S3Exception answer) {
    String message = answer.awsErrorDetails().errorMessage();
    return "HTTP %d%s".formatted(answer.statusCode(), message == null ? "" : ", " + message);
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return SCHEME + (bucket + "/" + prefix).replaceAll("/$", "");
  }
}
