package dev.ordinal.manager.secrets;

import dev.ordinal.client.OrderId;
import dev.ordinal.common.TextFile;
import dev.ordinal.manager.remote.AnyClusterOption;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.secrets.syntax.SecretReference;
import java.io.ByteArrayInputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code ordinal cluster secret put}. The value is no argument: other users can see those. */
@Command(
    name = "put",
    description = {
      "Encrypts a secret or an environment file, and stores it.",
      "Without --file, the value is typed or comes from standard input, less one final line break."
    })
final class PutSecretVerb extends ClusterVerb {
  /** A file in UTF-16 has two bytes for a letter, and a byte order mark. */
  private static final int INPUT_BYTES_MAX = 2 * SecretStore.VALUE_BYTES_MAX + 2;

  @Parameters(paramLabel = "NAME", description = "The name or ARN that task definitions use.")
  private String name = "";

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Take the whole text of this file, with its final line break.")
  private @Nullable Path file;

  /** Picocli would repeat a stray word in its message, and this one is probably the secret. */
  @Unmatched private List<String> stray = new ArrayList<>();

  @Mixin private SecretKeyOption key = new SecretKeyOption();

  @Mixin private AnyClusterOption cluster = new AnyClusterOption();

  private SecretReference reference() {
    if (!stray.isEmpty()) {
      throw usage(
          "there is an unknown argument; the value comes from standard input or from --file,"
              + " because other users can see arguments");
    }
    SecretReference reference = SecretReference.parse(name);
    if (reference.jsonKey() != null) {
      throw usage(
          "the ARN selects the JSON key '%s'; put the whole JSON object under %s"
              .formatted(reference.jsonKey(), reference.name()));
    }
    return reference;
  }

  @Override
  protected InputStream input() throws IOException {
    SecretReference _ = reference();
    String value = value();
    if (value.isEmpty()) {
      throw usage("the value is empty; give it on standard input or with --file");
    }
    return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  protected int run(VerbContext context) throws IOException {
    cluster.check(context);
    SecretReference reference = reference();
    String value = new String(context.input().readAllBytes(), StandardCharsets.UTF_8);
    OrderId order =
        SecretVerbs.secrets(context, reference.name(), true)
            .put(reference.name(), value, key.keys(storeOptions(), context));
    out().printf("stored secret %s at order ID %d%n", reference.name(), order.value());
    return 0;
  }

  private String value() throws IOException {
    if (file != null) {
      try (InputStream in = Files.newInputStream(file)) {
        return read(file.toString(), in);
      }
    }
    // Since Java 25 there is a console only on a terminal.
    Optional<Console> console = Optional.ofNullable(System.console());
    if (console.isPresent()) {
      char[] typed = console.get().readPassword("Value of %s: ", name);
      return typed == null ? "" : new String(typed);
    }
    return read("standard input", System.in).replaceFirst("\\r?\\n\\z", "");
  }

  private static String read(String source, InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(INPUT_BYTES_MAX + 1);
    if (bytes.length > INPUT_BYTES_MAX) {
      throw new UnusableSecretException(
          "a secret has at most %d bytes, and %s has more", SecretStore.VALUE_BYTES_MAX, source);
    }
    return TextFile.decode(source, bytes);
  }
}
