package dev.ordinal.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the documentation, in Markdown. */
record Page(Path path, String text) {
  /** The folder of the project. */
  static final Path PROJECT = Path.of("..", "..").toAbsolutePath().normalize();

  private static final Pattern BLOCK =
      Pattern.compile("^```([a-z]*)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern COMMAND =
      Pattern.compile("^(?:\\$ )?\\./ordinal (.*)$", Pattern.MULTILINE);
  private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);

  /** An example: its language as the page gives it, which may be empty, and its text. */
  record Block(String language, String text) {
    /** What follows {@code ./ordinal} in each line that begins so, without its comment. */
    List<String> commands() {
      return COMMAND
          .matcher(text.replace("\\\n", ""))
          .results()
          .map(command -> command.group(1).replaceAll(" +#.*", "").replaceAll(" &$", "").strip())
          .toList();
    }
  }

  /** The manual, the top files, the examples, the changelog and the READMEs of the modules. */
  static List<Page> all() throws IOException {
    List<Path> files = new ArrayList<>(list(PROJECT));
    try (Stream<Path> docs = Files.walk(PROJECT.resolve("docs"))) {
      docs.forEach(files::add);
    }
    for (String folder : List.of("changelog", "examples", "examples/recipes")) {
      files.addAll(list(PROJECT.resolve(folder)));
    }
    for (String parent : List.of("", "base", "cluster", "examples", "lab", "tools")) {
      list(PROJECT.resolve(parent)).forEach(module -> files.add(module.resolve("README.md")));
    }
    return files.stream()
        .filter(file -> file.toString().endsWith(".md") && Files.exists(file))
        .distinct()
        .sorted()
        .map(Page::read)
        .toList();
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  static Page read(Path path) {
    try {
      return new Page(path, Files.readString(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<Block> blocks() {
    return BLOCK
        .matcher(text)
        .results()
        .map(block -> new Block(block.group(1), block.group(2)))
        .toList();
  }

  /** What is not in an example. */
  String prose() {
    return BLOCK.matcher(text).replaceAll("");
  }

  /** The names by which links find the headings. */
  List<String> anchors() {
    return HEADING
        .matcher(prose())
        .results()
        .map(heading ->
            heading
                .group(1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{Alnum} _-]", "")
                .replace(' ', '-'))
        .toList();
  }

  @Override
  public String toString() {
    return PROJECT.relativize(path).toString();
  }
}
