package dev.ordinal.manager.secrets;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.remote.LocalOptions;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The file with the keys of secrets: a picocli mixin. */
public final class SecretKeyOption implements LocalOptions {
  /** The name of the key file that {@code ordinal cloud up} makes in its folder. */
  public static final String CLOUD_FILE = "secret.key";

  @Option(
      names = "--secret-key",
      paramLabel = "FILE",
      defaultValue = "${env:ORDINAL_SECRET_KEY}",
      description =
          "The key file for the secrets of tasks, from 'ordinal cluster secret create-key'."
              + " Default: ORDINAL_SECRET_KEY.")
  private @Nullable Path file;

  /** The file that was given. */
  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  /**
   * The keys of that file, or the manager's. Without one, a store on the default ports uses those
   * of its cloud.
   */
  Keyring keys(StoreOptions store, VerbContext context) throws IOException {
    if (context.manager().isPresent()) {
      return Keyring.read(
          context
              .manager()
              .get()
              .secretKey()
              .orElseThrow(() ->
                  EcsException.client("This manager has no --secret-key; start it with one.")));
    }
    if (file != null) {
      return Keyring.read(file);
    }
    Path ofCloud = Path.of(".ordinal", "cloud", CLOUD_FILE);
    if (String.join(",", store.addresses()).equals(StoreOptions.OF_UP) && Files.exists(ofCloud)) {
      return Keyring.read(ofCloud);
    }
    throw new IllegalArgumentException(
        "give the managers' key file with --secret-key FILE; that of 'ordinal cloud up' is "
            + CLOUD_FILE
            + " in its --data");
  }
}
