package dev.ordinal.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * A module as its own POM describes it. Modules are named by their folders.
 *
 * @param dependencies the modules that it declares for its main code
 * @param testDependencies the modules that it declares for its tests only
 */
record MavenModule(String folder, List<String> dependencies, List<String> testDependencies) {
  private static final Path PROJECT = Path.of("..", "..");
  private static final String OURS =
      "(/project|//profile)/dependencies/dependency[groupId='dev.ordinal']";

  /** Reads all modules of the project. */
  static List<MavenModule> all() throws Exception {
    List<String> folders = texts(".", "//modules/module");
    Map<String, String> byArtifact = new HashMap<>();
    for (String folder : folders) {
      byArtifact.put(texts(folder, "/project/artifactId").getFirst(), folder);
    }
    List<MavenModule> modules = new ArrayList<>();
    for (String folder : folders) {
      modules.add(
          new MavenModule(
              folder,
              declared(folder, "not(scope='test')", byArtifact),
              declared(folder, "scope='test'", byArtifact)));
    }
    return modules;
  }

  /** Returns the root of the main Java sources, which may not exist. */
  Path sourceRoot() {
    return PROJECT.resolve(folder).resolve("src/main/java");
  }

  List<Path> sources() throws IOException {
    if (!Files.isDirectory(sourceRoot())) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(sourceRoot())) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  private static List<String> declared(
      String folder, String condition, Map<String, String> byArtifact) throws Exception {
    return texts(folder, OURS + "[" + condition + "]/artifactId").stream()
        .map(artifact -> byArtifact.getOrDefault(artifact, artifact))
        .toList();
  }

  private static List<String> texts(String folder, String path) throws Exception {
    Document pom =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(PROJECT.resolve(folder).resolve("pom.xml").toFile());
    NodeList nodes =
        (NodeList)
            XPathFactory.newDefaultInstance()
                .newXPath()
                .evaluate(path, pom, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(i -> nodes.item(i).getTextContent())
        .toList();
  }
}
