package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Who reads or searches for a name finds one type. */
class UniqueNamesTest {
  /**
   * The client's names, the journal's words for the same things, and what schedulers are written
   * with: programs use them, so they cannot change.
   */
  private static final List<String> PROMISED =
      List.of(
          "dev.ordinal.client",
          "dev.ordinal.journal",
          "dev.ordinal.kit",
          "dev.ordinal.scheduler.chain");

  @Test
  void noTwoPublicTypesShareAName() {
    Map<String, List<String>> packages =
        House.production().stream()
            .filter(UniqueNamesTest::isOurs)
            .collect(
                Collectors.groupingBy(
                    JavaClass::getSimpleName,
                    TreeMap::new,
                    Collectors.mapping(JavaClass::getPackageName, Collectors.toList())));
    packages.values().removeIf(in -> in.size() == 1 || in.stream().allMatch(this::isPromised));
    assertThat(packages).isEmpty();
  }

  private static boolean isOurs(JavaClass type) {
    return type.isTopLevelClass()
        && type.getModifiers().contains(JavaModifier.PUBLIC)
        && !type.getPackageName().startsWith("dev.ordinal.proto");
  }

  private boolean isPromised(String in) {
    return PROMISED.stream().anyMatch(each -> in.equals(each) || in.startsWith(each + "."));
  }
}
