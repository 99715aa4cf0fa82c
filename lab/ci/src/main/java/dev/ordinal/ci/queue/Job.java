package dev.ordinal.ci.queue;

import dev.ordinal.ci.project.Tags;
import dev.ordinal.ci.project.TestClass;

/** What the queue runs in one piece. */
public sealed interface Job {
  /** The weight of the whole machine. The jobs that run at a time weigh at most this. */
  int MACHINE = 4;

  String name();

  /** Returns the command that repeats it. */
  String command();

  Tags tags();

  default int weight() {
    if (tags().isAlone()) {
      return MACHINE;
    }
    return tags().isHeavy() ? MACHINE / 2 : 1;
  }

  /**
   * Those tests of a class that have exactly {@code tags}.
   *
   * @param method the name of one method, or empty for all
   */
  record Tests(TestClass type, String method, Tags tags) implements Job {
    @Override
    public String name() {
      String suffix = tags.names().isEmpty() ? "" : " (" + tags + ")";
      return type.module().folder() + " " + type.simpleName() + suffix;
    }

    @Override
    public String command() {
      String form = tags.isLong() || tags.onlyMeasures() ? "--long " : "";
      return ".ci/check " + form + type.name() + (method.isEmpty() ? "" : "#" + method);
    }
  }

  /** A command of Bash, which runs in the project's folder. It counts as one test. */
  record Script(String name, String command, Tags tags) implements Job {}
}
