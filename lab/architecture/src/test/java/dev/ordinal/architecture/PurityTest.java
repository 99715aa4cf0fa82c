package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import dev.ordinal.architecture.planted.DrawsWithoutSeed;
import dev.ordinal.architecture.planted.IteratesInSaltedOrder;
import dev.ordinal.architecture.planted.ReadsAClock;
import dev.ordinal.architecture.planted.RemembersInAStatic;
import dev.ordinal.architecture.planted.SearchesInParallel;
import dev.ordinal.architecture.planted.SumsInParallel;
import dev.ordinal.ci.project.MavenModule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PurityTest {
  @Test
  void whatDecidesTouchesNothingThatChangesFromRunToRun() {
    Purity.pure(House.PURE).check(House.production());
  }

  /** It looks at the sources, because {@code -Pstore} has only the store's classes. */
  @Test
  void thePureListNamesOnlyPackagesThatExist() throws IOException {
    List<String> sources = new ArrayList<>();
    for (MavenModule module : Modules.ALL) {
      for (Path source : Modules.sources(module)) {
        sources.add(source.toString().replace(File.separatorChar, '.'));
      }
    }
    for (String pattern : House.PURE) {
      String folder = ".java." + pattern.replace("..", ".");
      assertThat(sources.stream().anyMatch(source -> source.contains(folder))).as(pattern).isTrue();
    }
  }

  @Test
  void theConsensusCoreKnowsOnlyTheLanguageSha256AndLz4() {
    ArchRuleDefinition.classes()
        .that()
        .resideInAnyPackage(House.CONSENSUS_CORE)
        .should()
        .onlyDependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(House.CONSENSUS_CORE)
                .or(JavaClass.Predicates.resideInAnyPackage("java.lang..", "org.jspecify.."))
                .or(JavaClass.Predicates.resideInAnyPackage("java.util..", "java.nio"))
                .or(JavaClass.Predicates.resideInAPackage("java.nio.charset"))
                .or(JavaClass.Predicates.resideInAnyPackage("java.security", "net.jpountz.lz4")))
        .check(House.production());
  }

  @Test
  void eachPlantedImpurityIsNoticed() {
    List<Class<?>> impure =
        List.of(
            ReadsAClock.class,
            IteratesInSaltedOrder.class,
            RemembersInAStatic.class,
            SumsInParallel.class,
            SearchesInParallel.class,
            DrawsWithoutSeed.class);
    for (Class<?> planted : impure) {
      JavaClasses classes = new ClassFileImporter().importClasses(planted);
      assertThatThrownBy(() -> Purity.pure("dev.ordinal.architecture.planted..").check(classes))
          .as(planted.getSimpleName())
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(planted.getSimpleName());
    }
  }
}
