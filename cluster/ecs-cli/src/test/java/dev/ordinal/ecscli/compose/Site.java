package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A project in /srv/site whose files are in memory. */
final class Site {
  private final Map<String, String> files = new TreeMap<>();
  private final SortedMap<String, String> variables =
      new TreeMap<>(Map.of("TAG", "1.27", "HOME", "/home/zoe"));

  static Site of(String composeFile) {
    return new Site().file("compose.yaml", composeFile);
  }

  /** One service, web, with an image and {@code keys}. */
  static Site withKeys(String keys) {
    return of("services:\n  web:\n    image: any\n" + keys.indent(4));
  }

  Site file(String name, String text) {
    files.put("/srv/site/" + name, text);
    return this;
  }

  Site variable(String name, String value) {
    variables.put(name, value);
    return this;
  }

  ComposeProject project(String... composeFiles) {
    return new ComposeProject(
        new ComposeOptions(
            List.of(composeFiles),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        new ComposeContext("/srv/site", variables, path -> Optional.ofNullable(files.get(path))));
  }

  ComposeTask read() {
    return project().read();
  }

  ContainerDefinition container() {
    return read().definition().containerDefinitions().getFirst();
  }

  Map<String, String> environment() {
    return container().environment().stream()
        .collect(Collectors.toMap(KeyValuePair::name, each -> String.valueOf(each.value())));
  }
}
