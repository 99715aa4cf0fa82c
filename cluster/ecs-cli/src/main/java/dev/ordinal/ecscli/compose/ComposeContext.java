package dev.ordinal.ecscli.compose;

import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The environment in which a Compose file is read.
 *
 * @param folder the absolute folder of the file, to which its paths are relative
 * @param variables the environment variables
 * @param lines reads a file named in the Compose file, by absolute path
 */
public record ComposeContext(
    String folder, SortedMap<String, String> variables, Function<String, List<String>> lines) {
  /** Resolves a path of the Compose file. */
  String resolve(String path) {
    String relative = path.startsWith("./") ? path.substring(2) : path;
    return path.startsWith("/") ? path : relative.equals(".") ? folder : folder + "/" + relative;
  }
}
