package dev.ordinal.ecscli.compose;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the files of one project, within limits that hold for all of them together. */
final class SourceFiles {
  private static final int READS_MAX = 200;

  private final Function<String, Optional<String>> files;
  private final YamlTree yaml = new YamlTree();
  private final Map<String, List<YamlTree.Document>> parsed = new TreeMap<>();
  private int reads;

  SourceFiles(Function<String, Optional<String>> files) {
    this.files = files;
  }

  /** The text of a file, with {@code \n} at the ends of its lines; empty if it does not exist. */
  Optional<String> find(String path) {
    reads++;
    if (reads > READS_MAX) {
      throw new IllegalArgumentException(
          "a project can name at most %d files; %s is one too many".formatted(READS_MAX, path));
    }
    return files.apply(path).map(text -> text.replace("\r\n", "\n").replace('\r', '\n'));
  }

  boolean has(String path) {
    return find(path).isPresent();
  }

  String text(String path) {
    return find(path).orElseThrow(() -> new IllegalArgumentException("there is no file " + path));
  }

  /** The documents of a YAML file. Callers must not change them. */
  List<YamlTree.Document> yaml(String path) {
    return parsed.computeIfAbsent(
        path,
        _ -> {
          String text = text(path);
          return Place.at(path, () -> yaml.read(text));
        });
  }
}
