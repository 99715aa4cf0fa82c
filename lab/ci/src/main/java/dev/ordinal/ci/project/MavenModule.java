package dev.ordinal.ci.project;

import java.util.List;

/**
 * A module as its own POM describes it. Modules are named by their folders.
 *
 * @param dependencies the modules that it declares for its main code
 * @param testDependencies the modules that it declares for its tests only
 * @param testJars those of them whose test classes it uses
 */
public record MavenModule(
    String folder,
    List<String> dependencies,
    List<String> testDependencies,
    List<String> testJars) {

  public String pom() {
    return folder + "/pom.xml";
  }

  public String mainSources() {
    return folder + "/src/main/";
  }

  public String testSources() {
    return folder + "/src/test/";
  }

  /** Returns whether Maven reads {@code file} when it builds this module. */
  public boolean owns(String file) {
    return file.equals(pom()) || file.startsWith(mainSources()) || file.startsWith(testSources());
  }
}
