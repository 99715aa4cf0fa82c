package dev.ordinal.ecscli.compose;

import com.google.common.base.Splitter;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A folder to which paths are relative. Paths are resolved as text, without the file system.
 *
 * @param path absolute and normalized
 * @param home what {@code ~} stands for
 */
record Folder(String path, String home) {
  /** The absolute, normalized form of {@code other}. */
  String resolve(String other) {
    boolean isAtHome = other.equals("~") || other.startsWith("~/");
    String expanded = isAtHome ? home + other.substring(1) : other;
    Deque<String> parts = new ArrayDeque<>();
    String whole = expanded.startsWith("/") ? expanded : path + "/" + expanded;
    for (String part : Splitter.on('/').omitEmptyStrings().split(whole)) {
      if (part.equals("..")) {
        parts.pollLast();
      } else if (!part.equals(".")) {
        parts.add(part);
      }
    }
    return "/" + String.join("/", parts);
  }

  /** The folder that contains {@code file}. */
  Folder of(String file) {
    return new Folder(resolve(file + "/.."), home);
  }

  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
