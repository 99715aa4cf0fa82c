package dev.ordinal.agent.runtime;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a containerd, which holds Docker's images since Docker 29. Docker names only its
 * socket, so the rest comes from its command line and its configuration.
 *
 * @param machine the root of the file system
 */
record Containerd(List<String> arguments, Path machine) {
  static final String USUAL_ADDRESS = "/run/containerd/containerd.sock";

  private static final Pattern ROOT = Pattern.compile("(?m)^\\s*root\\s*=\\s*[\"']([^\"']+)");
  private static final Pattern ADDRESS =
      Pattern.compile("(?m)^\\s*\\[grpc][^\\[]*?^\\s*address\\s*=\\s*[\"']([^\"']+)");
  private static final Pattern TABLE = Pattern.compile("(?m)^\\s*\\[");

  /** The folder of the containerd that listens at {@code address}, or else of the usual one. */
  static Path root(String address, Path machine) {
    return process(address, machine)
        .map(found -> of(found, machine))
        .orElseGet(() -> new Containerd(List.of(), machine))
        .folder();
  }

  /** The folder in {@code /proc} of the containerd that listens at {@code address}. */
  static Optional<Path> process(String address, Path machine) {
    File[] processes =
        machine.resolve("proc").toFile().listFiles((_, name) -> name.matches("\\d+"));
    return Stream.of(processes == null ? new File[0] : processes)
        .map(File::toPath)
        .filter(process -> of(process, machine).listensAt(address))
        .findFirst();
  }

  private static Containerd of(Path process, Path machine) {
    return new Containerd(List.of(read(process.resolve("cmdline")).split("\0", -1)), machine);
  }

  private boolean listensAt(String address) {
    return ("/" + arguments.getFirst()).endsWith("/containerd")
        && plain(address()).equals(plain(address));
  }

  /** The file with an absolute path on {@code machine}. */
  static Path on(Path machine, String path) {
    return machine.resolve(path.replaceFirst("^/+", ""));
  }

  private static String plain(String address) {
    return address.replaceFirst("^(unix://)?(/var)?", "");
  }

  private Path folder() {
    String top = TABLE.split(configuration(), 2)[0];
    return on(machine, option("--root").or(() -> find(ROOT, top)).orElse("/var/lib/containerd"));
  }

  private String address() {
    return option("--address", "-a").or(() -> find(ADDRESS, configuration())).orElse(USUAL_ADDRESS);
  }

  private String configuration() {
    return read(on(machine, option("--config", "-c").orElse("/etc/containerd/config.toml")));
  }

  private Optional<String> option(String... names) {
    List<String> words = arguments.stream().flatMap(word -> Stream.of(word.split("=", 2))).toList();
    return Stream.of(names)
        .map(words::indexOf)
        .filter(index -> index >= 0 && index + 1 < words.size())
        .map(index -> words.get(index + 1))
        .findFirst();
  }

  private static Optional<String> find(Pattern setting, String text) {
    return setting.matcher(text).results().map(found -> found.group(1)).findFirst();
  }

  /** The text of a file, which is empty if it cannot be read. */
  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException goneOrHidden) {
      return "";
    }
  }
}
