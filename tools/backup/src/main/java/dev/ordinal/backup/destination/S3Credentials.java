package dev.ordinal.backup.destination;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.common.TextFile;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;

/** The one source of credentials that the operator chose. There is no fallback to another. */
final class S3Credentials {
  private S3Credentials() {}

  /**
   * @param file is reread for each request, so that another program can renew it
   * @param role whether to ask the metadata address
   */
  static AwsCredentialsProvider of(
      @Nullable Path file, boolean role, Map<String, String> environment) {
    if (role && file != null) {
      throw Kind.INVALID.of("--s3-role and --s3-credentials exclude each other");
    }
    if (role) {
      return AwsCredentialsProviderChain.of(
          ContainerCredentialsProvider.create(), InstanceProfileCredentialsProvider.create());
    }
    return file == null ? ofEnvironment(environment) : () -> read(file);
  }

  /** The key in {@code file} or in the environment, which must not expire. A role has none. */
  static Optional<PortableDestination.AccessKey> lasting(
      @Nullable Path file, boolean role, Map<String, String> environment) {
    AwsCredentialsProvider source = of(file, role, environment);
    if (role) {
      return Optional.empty();
    }
    AwsCredentials found = source.resolveCredentials();
    if (found instanceof AwsSessionCredentials) {
      throw Kind.INVALID.of(
          "credentials with a session token expire; give lasting ones, or --s3-role");
    }
    return Optional.of(
        new PortableDestination.AccessKey(found.accessKeyId(), found.secretAccessKey()));
  }

  static AwsCredentialsProvider of(PortableDestination.AccessKey key) {
    return () -> AwsBasicCredentials.create(key.id(), key.secret());
  }

  private static AwsCredentialsProvider ofEnvironment(Map<String, String> environment) {
    AwsCredentials found =
        keyIn(name -> environment.getOrDefault(name.toUpperCase(Locale.ROOT), ""))
            .orElseThrow(() ->
                Kind.INVALID.of(
                    "no credentials for S3: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
                        + " give --s3-credentials FILE or --s3-role"));
    return () -> found;
  }

  /** Reads only keys. The SDK's provider would also run programs and ask the metadata address. */
  private static AwsCredentials read(Path file) {
    Map<String, String> profile = defaultProfile(file);
    return keyIn(name -> profile.getOrDefault(name, ""))
        .orElseThrow(() ->
            Kind.INVALID.of(
                "%s needs a section [default] with aws_access_key_id and aws_secret_access_key",
                file));
  }

  private static Optional<AwsCredentials> keyIn(UnaryOperator<String> settings) {
    String id = settings.apply("aws_access_key_id").strip();
    String secret = settings.apply("aws_secret_access_key").strip();
    String token = settings.apply("aws_session_token").strip();
    if (id.isEmpty() || secret.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        token.isEmpty()
            ? AwsBasicCredentials.create(id, secret)
            : AwsSessionCredentials.create(id, secret, token));
  }

  private static Map<String, String> defaultProfile(Path file) {
    try {
      return ProfileFile.builder()
          .type(ProfileFile.Type.CREDENTIALS)
          .content(TextFile.read(file))
          .build()
          .profile("default")
          .map(Profile::properties)
          .orElse(Map.of());
    } catch (IOException | IllegalArgumentException e) {
      throw new BackupException(
          Kind.INVALID,
          "cannot read the credentials in %s: %s".formatted(file, Complaint.words(e)),
          e);
    }
  }
}
