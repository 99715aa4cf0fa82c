package dev.ordinal.testkit.junit;

import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Reads the settings of a test from its annotations and from JUnit's configuration. */
record TestSettings(ExtensionContext context) {
  static final String SEED = "ordinal.seed";
  private static final String SEEDS = "ordinal.seeds";

  @OrdinalTest
  private interface Defaults {}

  OrdinalTest nearest() {
    return AnnotationSupport.findAnnotation(context.getElement(), OrdinalTest.class)
        .or(() -> context.getParent().map(parent -> new TestSettings(parent).nearest()))
        .orElseGet(() -> Defaults.class.getAnnotation(OrdinalTest.class));
  }

  long firstSeed() {
    return number(SEED).orElseGet(() -> nearest().seed());
  }

  LongStream seeds() {
    if (AnnotationSupport.isAnnotated(context.getElement(), Test.class)) {
      throw new ExtensionConfigurationException("@Seeds replaces @Test; remove @Test");
    }
    long declared = context.getRequiredTestMethod().getAnnotation(Seeds.class).value();
    long count = number(SEEDS).orElse(number(SEED).isPresent() ? 1 : declared);
    if (count < 1) {
      throw new ExtensionConfigurationException("a test needs at least 1 seed, not " + count);
    }
    return LongStream.iterate(firstSeed(), seed -> seed + 1).limit(count);
  }

  private Optional<Long> number(String name) {
    Optional<String> text = context.getConfigurationParameter(name);
    try {
      return text.map(String::strip).map(Long::valueOf);
    } catch (NumberFormatException e) {
      throw new ExtensionConfigurationException(
          "%s must be a whole number, not '%s'".formatted(name, text.orElseThrow()), e);
    }
  }
}
