package dev.ordinal.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;

/**
 * A module that Maven has built with {@code -Dqueue}.
 *
 * @param name its folder within the project
 */
record TestModule(String name, Path folder) {
  /** The JVM flags and the class path, which the profile {@code queue} of the parent POM writes. */
  static final String ARGUMENTS = "target/worker.args";

  private static final String ENVIRONMENT =
      "//*[*[local-name()='artifactId']='maven-failsafe-plugin']"
          + "//*[local-name()='environmentVariables']/*";

  /** Modules lie in the project's folder, or in that of a group. */
  static List<TestModule> under(Path project) throws IOException {
    try (Stream<Path> folders = Files.walk(project, 2)) {
      return folders
          .filter(folder -> Files.exists(folder.resolve(ARGUMENTS)))
          .sorted()
          .map(folder -> new TestModule(project.relativize(folder).toString(), folder))
          .toList();
    }
  }

  /** Returns the names of the top-level classes {@code *IT}. */
  List<String> integrationClasses() throws IOException {
    Path classes = folder.resolve("target/test-classes");
    try (Stream<Path> files = Files.isDirectory(classes) ? Files.walk(classes) : Stream.empty()) {
      return files
          .map(file -> classes.relativize(file).toString())
          .filter(file -> file.endsWith("IT.class") && !file.contains("$"))
          .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
          .sorted()
          .toList();
    }
  }

  Path sourceOf(String className) {
    return folder.resolve("src/test/java").resolve(className.replace('.', '/') + ".java");
  }

  /** Returns the variables that the module's POM gives to Failsafe. */
  Map<String, String> environment() throws IOException {
    Path pom = folder.resolve("pom.xml");
    Map<String, String> variables = new HashMap<>();
    try {
      InputSource source = new InputSource(pom.toUri().toString());
      for (Node variable :
          XPathFactory.newDefaultInstance()
              .newXPath()
              .evaluateExpression(ENVIRONMENT, source, XPathNodes.class)) {
        variables.put(variable.getNodeName(), variable.getTextContent());
      }
    } catch (XPathExpressionException e) {
      throw new IOException("cannot read " + pom, e);
    }
    return variables;
  }
}
