package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of method and right: complete, and the same in docs/operate/access.md. */
class DemandTest {
  private static final Path PROTOS = Path.of("..", "proto", "src", "main", "protobuf", "ordinal");
  private static final Path DOCUMENT = Path.of("..", "docs", "operate", "access.md");
  private static final Pattern NAMES =
      Pattern.compile("^package (?<file>.+);|^service (?<service>\\w+)|^  rpc (?<method>\\w+)");

  @Test
  void everyMethodOfAServiceForClientsHasARow() throws IOException {
    List<String> methods = new ArrayList<>();
    for (String folder : List.of("store", "admin", "backup")) {
      try (Stream<Path> files = Files.walk(PROTOS.resolve(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          methods.addAll(methods(file));
        }
      }
    }

    assertThat(methods).hasSizeGreaterThan(20);
    assertThat(Demand.methods())
        .filteredOn(method -> method.startsWith("ordinal."))
        .containsExactlyInAnyOrderElementsOf(methods);
  }

  private static List<String> methods(Path file) throws IOException {
    List<String> methods = new ArrayList<>();
    String inPackage = "";
    String service = "";
    for (String line : Files.readAllLines(file)) {
      Matcher name = NAMES.matcher(line);
      if (!name.find()) {
        continue;
      }
      if (name.group("file") != null) {
        inPackage = name.group("file");
      } else if (name.group("service") != null) {
        service = name.group("service");
      } else {
        methods.add("%s.%s/%s".formatted(inPackage, service, name.group("method")));
      }
    }
    return methods;
  }

  @Test
  void theDocumentHasTheSameTable() throws IOException {
    List<String> rows = new ArrayList<>();
    Demand.methods()
        .forEach(method -> rows.add("| `%s` | %s |".formatted(method, Demand.of(method).words())));

    assertThat(Files.readAllLines(DOCUMENT))
        .filteredOn(line -> line.startsWith("| `ordinal.") || line.startsWith("| `grpc."))
        .containsExactlyElementsOf(rows);
  }
}
