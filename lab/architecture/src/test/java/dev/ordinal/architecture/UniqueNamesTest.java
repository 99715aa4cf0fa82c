package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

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
    for (MavenModule module : MavenModule.all()) {
      for (Path source : module.sources()) {
        // The formatter indents everything but top-level types.
        if (Files.readString(source).contains("\npublic ")) {
          names.add(module.folder() + ": " + source.getFileName());
        }
      }
    }
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
  }
}
