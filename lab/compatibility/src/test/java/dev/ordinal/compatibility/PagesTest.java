package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the documentation names is there. */
class PagesTest {
  private static final Pattern LINK = Pattern.compile("]\\(([^)#]*)(?:#([^)]+))?\\)");
  private static final Pattern NAME = Pattern.compile("\\bdocs/[a-z/-]+\\.md\\b");
  private static final Set<String> NO_SOURCES = Set.of("target", ".git", "released", ".ordinal");

  static List<Page> pages() throws IOException {
    return Page.all();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linksLeadSomewhere(Page page) {
    Matcher link = LINK.matcher(page.prose());
    while (link.find()) {
      if (link.group(1).contains("://")) {
        continue;
      }
      Path target = page.path().resolveSibling(link.group(1)).normalize();
      Path file = link.group(1).isEmpty() ? page.path() : target;
      assertThat(file).as(link.group()).exists();
      if (link.group(2) != null) {
        assertThat(Page.read(file).anchors()).as(link.group()).contains(link.group(2));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void commandsAreUnderstood(Page page) {
    for (Page.Block block : page.blocks()) {
      for (String command : block.commands()) {
        assertThat(Commands.misunderstanding(Words.of(command))).as(command).isEmpty();
      }
    }
  }

  @Test
  void sourcesNamePagesThatExist() throws IOException {
    for (Path file : sources()) {
      Matcher name =
          NAME.matcher(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
      while (name.find()) {
        assertThat(Page.PROJECT.resolve(name.group())).as("named in " + file).exists();
      }
    }
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    // Does not enter the others: tests beside this one delete files there.
    Files.walkFileTree(
        Page.PROJECT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return isSource(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && isSource(file)) {
              sources.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return sources;
  }

  private static boolean isSource(Path path) {
    return !NO_SOURCES.contains(path.getFileName().toString());
  }
}
