package dev.ordinal.node.service;

import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The processes that the supervisor of a node keeps running, in the order in which they stop. */
public enum NodeProcess {
  PROGRAMS("programs", "--dir"),
  REPLICA("server", "--config");

  private final String verb;
  private final String option;

  NodeProcess(String verb, String option) {
    this.verb = verb;
    this.option = option;
  }

  /** Whether this is the command line of its launcher or its JVM. */
  boolean isStartedBy(List<String> words) {
    return Collections.indexOfSubList(words, List.of(verb, option)) >= 0;
  }

  /** Its name in files and messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
