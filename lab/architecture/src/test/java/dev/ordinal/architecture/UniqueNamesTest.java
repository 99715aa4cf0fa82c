package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ci.project.MavenModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A name means one public type in a module. Other modules may use the same name. */
class UniqueNamesTest {
  @Test
  void noTwoPublicTypesOfAModuleShareAName() throws Exception {
    List<String> names = new ArrayList<>();
    for (MavenModule module : Modules.ALL) {
      for (Path source : Modules.sources(module)) {
        // The formatter indents everything but top-level types.
        if (Files.readString(source).contains("\npublic ")) {
          names.add(module.folder() + ": " + source.getFileName());
        }
      }
    }
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
  }
}
