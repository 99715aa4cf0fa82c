package dev.ordinal.testbed;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Halves the processor time of OpenTofu's commands with the AWS provider. */
public final class Tofu {
  private Tofu() {}

  /**
   * Writes settings into {@code folder}, and returns the environment variables. With them, no
   * command but {@code init} hashes the provider's gigabyte, and Go collects garbage less often.
   * Each command prints a warning about the override.
   */
  public static Map<String, String> variables(Path folder) throws IOException {
    Path plugins =
        Path.of(Objects.requireNonNull(System.getenv("TOFU_PLUGINS"), "set TOFU_PLUGINS"));
    try (Stream<Path> files = Files.walk(plugins, FileVisitOption.FOLLOW_LINKS)) {
      Path provider =
          files
              .filter(file ->
                  file.toFile().getName().startsWith("terraform-provider-aws")
                      && Files.isRegularFile(file))
              .findFirst()
              .orElseThrow(() ->
                  new IllegalStateException(
                      plugins + " has no AWS provider; see lab/terraform/README.md"));
      // The first three folders of a mirror are the provider's address.
      Path address = plugins.relativize(provider).subpath(0, 3);
      Path settings =
          Files.writeString(
              folder.resolve("tofurc"),
              """
              provider_installation {
                dev_overrides {
                  "%s" = "%s"
                }
              }
              """
                  .formatted(address, provider.getParent()));
      return Map.of("TF_CLI_CONFIG_FILE", settings.toString(), "GOGC", "400");
    }
  }
}
