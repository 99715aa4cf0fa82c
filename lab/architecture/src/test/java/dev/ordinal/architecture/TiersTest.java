package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The names and tags of tests put each into a tier, as CONTRIBUTING.md describes. */
class TiersTest {
  private static final Path PROJECT = Path.of("..", "..");
  private static final List<String> KINDS = List.of("long", "alone", "speed");
  private static final Pattern CAMPAIGN = Pattern.compile("(?m)^([a-z]+) ");
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern TEST =
      Pattern.compile("(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"(.*)\"\\)");
  private static final Pattern METHOD_TAG = Pattern.compile("(?m)^ +@Tag\\(\"(.*)\"\\)");
  private static final Pattern INHERITED = Pattern.compile("(?m)^(public )?abstract class ");

  /** A test method, with its own tags and those of its class. */
  private record TestMethod(String file, List<String> tags) {}

  private static final List<TestMethod> TESTS = new ArrayList<>();
  private static final List<String> CAMPAIGNS = new ArrayList<>();

  @BeforeAll
  static void read() throws IOException {
    find(CAMPAIGN, Files.readString(PROJECT.resolve(".ci/campaigns"))).forEach(CAMPAIGNS::add);
    for (String module : find(MODULE, Files.readString(PROJECT.resolve("pom.xml"))).toList()) {
      Path sources = PROJECT.resolve(module).resolve("src/test/java");
      try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.empty()) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          TESTS.addAll(testsIn(file));
        }
      }
    }
  }

  /** The formatter puts an empty line between methods, and none between their annotations. */
  private static List<TestMethod> testsIn(Path file) throws IOException {
    String source = Files.readString(file);
    if (INHERITED.matcher(source).find()) {
      return List.of();
    }
    List<String> ofClass = find(CLASS_TAG, source).toList();
    return Stream.of(source.split("\n\n", -1))
        .filter(TEST.asPredicate())
        .map(method -> Stream.concat(ofClass.stream(), find(METHOD_TAG, method)).toList())
        .map(tags -> new TestMethod(file.getFileName().toString(), tags))
        .toList();
  }

  private static Stream<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  @Test
  void surefireOrFailsafeFindsEveryTest() {
    assertThat(TESTS)
        .isNotEmpty()
        .filteredOn(test -> !test.file.matches(".*(Test|IT)\\.java"))
        .isEmpty();
  }

  @Test
  void onlyIntegrationTestsHaveTags() {
    assertThat(TESTS)
        .filteredOn(test -> !test.tags.isEmpty() && !test.file.endsWith("IT.java"))
        .isEmpty();
  }

  @Test
  void everyTagIsKnown() {
    assertThat(TESTS.stream().flatMap(test -> test.tags.stream()).distinct())
        .filteredOn(tag -> !KINDS.contains(tag))
        .isSubsetOf(CAMPAIGNS);
  }

  @Test
  void everyLongTestBelongsToACampaign() {
    assertThat(TESTS)
        .filteredOn(test -> test.tags.contains("long") && !test.tags.contains("speed"))
        .filteredOn(test -> Collections.disjoint(test.tags, CAMPAIGNS))
        .isEmpty();
  }

  @Test
  void everyCampaignHasAShortForm() {
    assertThat(
            TESTS.stream()
                .filter(test -> Collections.disjoint(test.tags, List.of("long", "speed")))
                .flatMap(test -> test.tags.stream())
                .distinct())
        .containsAll(CAMPAIGNS);
  }
}
