package dev.ordinal.manager.client;

import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.TextFile;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * What the variables and profiles of the AWS CLI tell a client of managers. It reads only files: it
 * asks no metadata service and starts no credential process.
 */
public final class AwsEnvironment {
  public static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
  public static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";
  public static final String PROFILE = "AWS_PROFILE";
  public static final String WEB_TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";
  public static final String ROLE_TOKEN_FILE = "ORDINAL_ROLE_TOKEN_FILE";

  /** The addresses of the store behind the endpoint. Verbs for that store go to the endpoint. */
  public static final String STORE = "ORDINAL_ENDPOINT_STORE";

  /** Managers accept a signature for any region. */
  public static final String ANY_REGION = "us-east-1";

  private final Map<String, String> variables;

  public AwsEnvironment(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  public static AwsEnvironment ofProcess() {
    return new AwsEnvironment(System.getenv());
  }

  /** All variables, for a child process. */
  public Map<String, String> variables() {
    return variables;
  }

  /** The URL of a manager. */
  public Optional<String> endpoint() {
    return variable("AWS_ENDPOINT_URL_ECS").or(() -> variable("AWS_ENDPOINT_URL"));
  }

  /**
   * Signs with the key of the variables, or else of the profile, or else with the token of a task's
   * role; empty: there is none.
   */
  public Optional<Signer> signer() {
    return signer(Map.of(), ANY_REGION);
  }

  /** The same, unless the option {@code --access-key} has {@code given} a secret by its ID. */
  public Optional<Signer> signer(Map<String, String> given, String region) {
    if (given.size() > 1) {
      throw new IllegalArgumentException("--access-key can be given once, not " + given.size());
    }
    return given.entrySet().stream()
        .findFirst()
        .or(() -> key(this::variable))
        .or(() -> key(name -> ofProfile(name.toLowerCase(Locale.ROOT))))
        .map(key -> new Signer(key.getKey(), key.getValue(), region))
        .or(() -> tokenOfRole().map(Signer::ofToken));
  }

  /** An agent sets both variables. A token that only AWS's names is not meant for managers. */
  private Optional<Path> tokenOfRole() {
    return variable(WEB_TOKEN_FILE)
        .filter(file -> file.equals(variables.get(ROLE_TOKEN_FILE)))
        .map(Path::of);
  }

  private static Optional<Map.Entry<String, String>> key(
      Function<String, Optional<String>> source) {
    return source
        .apply(ACCESS_KEY)
        .flatMap(id -> source.apply(SECRET_KEY).map(secret -> Map.entry(id, secret)));
  }

  /** A client for these managers. */
  public HttpClient http(List<URI> managers) {
    return HttpTls.client(tls(managers));
  }

  /** Returns whom to trust. The TLS options of the process override {@code AWS_CA_BUNDLE}. */
  public Optional<TlsSettings> tls(List<URI> managers) {
    return TlsSettings.ofProcess().or(() -> bundle(managers));
  }

  private Optional<TlsSettings> bundle(List<URI> managers) {
    if (managers.stream().noneMatch(each -> "https".equalsIgnoreCase(each.getScheme()))) {
      return Optional.empty();
    }
    Optional<Path> file = variable("AWS_CA_BUNDLE").or(() -> ofProfile("ca_bundle")).map(Path::of);
    if (file.isPresent() && !Files.isReadable(file.get())) {
      throw new IllegalArgumentException(
          "cannot read %s; correct AWS_CA_BUNDLE or the profile's ca_bundle".formatted(file.get()));
    }
    return file.map(authorities -> new TlsSettings(null, null, authorities));
  }

  private Optional<String> ofProfile(String property) {
    return file("AWS_SHARED_CREDENTIALS_FILE", "credentials")
        .flatMap(file -> read(file, ProfileFile.Type.CREDENTIALS, property))
        .or(() ->
            file("AWS_CONFIG_FILE", "config")
                .flatMap(file -> read(file, ProfileFile.Type.CONFIGURATION, property)));
  }

  private Optional<Path> file(String variable, String usualName) {
    return variable(variable)
        .map(Path::of)
        .or(() -> variable("HOME").map(home -> Path.of(home, ".aws", usualName)))
        .filter(Files::isReadable);
  }

  private Optional<String> read(Path file, ProfileFile.Type type, String property) {
    try {
      return ProfileFile.builder()
          .type(type)
          .content(TextFile.read(file))
          .build()
          .profile(variable(PROFILE).orElse("default"))
          .flatMap(profile -> profile.property(property))
          .filter(value -> !value.isEmpty());
    } catch (IOException | IllegalArgumentException failure) {
      throw new IllegalArgumentException(
          "cannot read the AWS profiles in %s: %s".formatted(file, Complaint.words(failure)),
          failure);
    }
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(variables.get(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }
}
