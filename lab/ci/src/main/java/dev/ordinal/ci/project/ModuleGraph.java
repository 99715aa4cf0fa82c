package dev.ordinal.ci.project;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/** The modules of all profiles of the build, and their dependencies on each other. */
public final class ModuleGraph {
  private static final String MODULES = "//modules/module";
  private static final String OURS =
      "(/project|//profile)/dependencies/dependency[groupId='dev.ordinal']";

  private final Map<String, MavenModule> modules = new LinkedHashMap<>();

  /** The parent POM gives these modules to the tests of every other. */
  private final List<String> ofAllTests;

  /** Reads the POMs of the project in {@code root}. */
  public ModuleGraph(Path root) {
    Document parent = parse(root.resolve("pom.xml"));
    Map<String, Document> poms = new LinkedHashMap<>();
    Map<String, String> folders = new HashMap<>();
    readModules(root, Path.of(""), parent, poms);
    poms.forEach(
        (folder, pom) -> folders.put(texts(pom, "/project/artifactId").getFirst(), folder));
    ofAllTests = declared(parent, "scope='test'", folders);
    poms.forEach((folder, pom) ->
        modules.put(
            folder,
            new MavenModule(
                folder,
                declared(pom, "not(scope='test')", folders),
                declared(pom, "scope='test'", folders),
                declared(pom, "type='test-jar'", folders))));
  }

  /** A POM that lists modules stands for those. */
  private static void readModules(
      Path root, Path parentFolder, Document parent, Map<String, Document> into) {
    for (String name : texts(parent, MODULES)) {
      Path folder = parentFolder.resolve(name).normalize();
      Document pom = parse(root.resolve(folder).resolve("pom.xml"));
      if (texts(pom, MODULES).isEmpty()) {
        into.put(folder.toString(), pom);
      } else {
        readModules(root, folder, pom, into);
      }
    }
  }

  /** Returns each module after those that it depends on. */
  public List<MavenModule> inBuildOrder() {
    Set<MavenModule> ordered = new LinkedHashSet<>();
    collect(ofAllTests, true, ordered);
    collect(modules.keySet(), true, ordered);
    return List.copyOf(ordered);
  }

  public Optional<MavenModule> named(String folder) {
    return Optional.ofNullable(modules.get(folder));
  }

  public Optional<MavenModule> ownerOf(String file) {
    return modules.values().stream()
        .filter(module -> file.startsWith(module.folder()) && module.owns(file))
        .findAny();
  }

  /** Returns the modules whose main code the tests of {@code module} can load, with itself. */
  public Set<MavenModule> visibleTo(MavenModule module) {
    Set<MavenModule> visible = new LinkedHashSet<>();
    collect(ofAllTests, false, visible);
    collect(module.testDependencies(), false, visible);
    collect(List.of(module.folder()), false, visible);
    return visible;
  }

  private void collect(Collection<String> folders, boolean withTests, Set<MavenModule> into) {
    for (String folder : folders) {
      MavenModule module =
          named(folder)
              .orElseThrow(
                  () -> new IllegalArgumentException("pom.xml lacks the module " + folder));
      if (!into.contains(module)) {
        collect(module.dependencies(), withTests, into);
        if (withTests) {
          collect(module.testDependencies(), withTests, into);
        }
        into.add(module);
      }
    }
  }

  private static List<String> declared(
      Document pom, String condition, Map<String, String> folders) {
    return texts(pom, OURS + "[" + condition + "]/artifactId").stream()
        .map(artifact -> folders.getOrDefault(artifact, artifact))
        .toList();
  }

  private static Document parse(Path pom) {
    try {
      return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(pom.toFile());
    } catch (IOException | SAXException | ParserConfigurationException e) {
      throw new IllegalArgumentException("cannot read " + pom + ": " + e.getMessage(), e);
    }
  }

  private static List<String> texts(Document pom, String path) {
    List<String> texts = new ArrayList<>();
    try {
      XPathFactory.newDefaultInstance()
          .newXPath()
          .evaluateExpression(path, pom, XPathNodes.class)
          .forEach(node -> texts.add(node.getTextContent()));
    } catch (XPathExpressionException e) {
      throw new IllegalStateException(path, e);
    }
    return texts;
  }
}
