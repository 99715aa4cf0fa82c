package dev.ordinal.ci.project;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A class with tests, as its source describes it. So tests can be chosen before the build.
 *
 * @param methods its tests; one without a name stands for those that it inherits
 */
public record TestClass(MavenModule module, String file, List<Method> methods) {
  /** A test, with its own tags and those of its class. */
  public record Method(String name, Tags tags) {}

  private static final Pattern METHOD_NAME = Pattern.compile("(?:void|<Dynamic\\w+>)\\s+(\\w+)\\(");
  private static final Pattern TEXT_BLOCK = Pattern.compile("(?s)\"\"\".*?\"\"\"");
  private static final Pattern TEST =
      Pattern.compile("(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\\b");
  private static final Pattern ANY_TAG = Pattern.compile("(?m)^ *@[\\w.]*\\bTags?\\(");
  private static final Pattern CLASS_TAG =
      Pattern.compile("(?m)^@Tag\\(\"([a-z-]+)\"\\)(?: //.*)?$");
  private static final Pattern METHOD_TAG =
      Pattern.compile("(?m)^ +@Tag\\(\"([a-z-]+)\"\\)(?: //.*)?$");
  private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?(abstract|interface) ");
  private static final Pattern INHERITS =
      Pattern.compile("(?m)^[a-z ]*class \\w+(IT|Test)\\s+(extends|implements) ");

  /**
   * Returns the class of a source, if it has or inherits tests. The formatter puts an empty line
   * between methods, and none between their annotations.
   *
   * @throws IllegalArgumentException if a tag stands elsewhere, because its tests would never run
   */
  static Optional<TestClass> parse(MavenModule module, String file, String text) {
    String source = TEXT_BLOCK.matcher(text).replaceAll("");
    List<Method> methods = new ArrayList<>();
    int understood = 0;
    if (!ABSTRACT.matcher(source).find()) {
      List<String> ofClass = find(CLASS_TAG, source);
      understood += ofClass.size();
      if (INHERITS.matcher(source).find()) {
        methods.add(new Method("", new Tags(Set.copyOf(ofClass))));
      }
      for (String method :
          Stream.of(source.split("\n\n", -1)).filter(TEST.asPredicate()).toList()) {
        // A tag before a nested class applies to more than the first method.
        List<String> own = method.contains("@Nested") ? List.of() : find(METHOD_TAG, method);
        understood += own.size();
        Tags tags = new Tags(Stream.concat(ofClass.stream(), own.stream()).collect(toSet()));
        methods.add(new Method(find(METHOD_NAME, method).stream().findFirst().orElse(""), tags));
      }
    }
    if (ANY_TAG.matcher(source).results().count() != understood) {
      throw new IllegalArgumentException(
          file
              + " has a tag that the runner cannot read; write it as a literal in a line of its"
              + " own, before a concrete top-level class or one of its tests");
    }
    return methods.isEmpty() ? Optional.empty() : Optional.of(new TestClass(module, file, methods));
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  /** Returns the different sets of tags that its tests have. */
  public List<Tags> groups() {
    return methods.stream().map(Method::tags).distinct().toList();
  }

  /** Returns the tags of the tests with this name, or else those of the inherited tests. */
  public List<Tags> groupsOf(String name) {
    List<Tags> own =
        methods.stream().filter(each -> each.name().equals(name)).map(Method::tags).toList();
    return own.isEmpty() && !name.isEmpty() ? groupsOf("") : own;
  }

  public String name() {
    return SourceGraph.className(file);
  }

  public String simpleName() {
    return name().substring(name().lastIndexOf('.') + 1);
  }

  public boolean isIntegration() {
    return file.endsWith("IT.java");
  }
}
