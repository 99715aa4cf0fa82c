package dev.ordinal.testkit.junit;

import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Turns a method with {@link Seeds} into one test for each seed. */
final class SeedRuns implements TestTemplateInvocationContextProvider {
  private static final String NAME = "seed ";

  /**
   * Returns the seed of any test. A run's name carries it, because no callback of the run comes
   * before the constructor of an enclosing class.
   */
  static long seedOf(ExtensionContext test) {
    return test.getRequiredTestMethod().isAnnotationPresent(Seeds.class)
            && test.getDisplayName().startsWith(NAME)
        ? Long.parseLong(test.getDisplayName().substring(NAME.length()))
        : new TestSettings(test).firstSeed();
  }

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return true;
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    return new TestSettings(context).seeds().mapToObj(Run::new);
  }

  private record Run(long seed) implements TestTemplateInvocationContext {
    @Override
    public String getDisplayName(int index) {
      return NAME + seed;
    }
  }
}
