package dev.ordinal.cli;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/** Runs several commands in one JVM, because an AOT cache is made from a single run. */
public final class TrainingMain {
  private TrainingMain() {}

  /** Each argument has a main class and its words, with blanks between them. */
  public static void main(String[] commands) throws ReflectiveOperationException {
    for (String command : commands) {
      String[] words = command.split(" ", -1);
      Object arguments = Arrays.copyOfRange(words, 1, words.length);
      try {
        Class.forName(words[0]).getMethod("execute", String[].class).invoke(null, arguments);
      } catch (InvocationTargetException failed) {
        // A command that times out on a busy machine has still loaded most of its classes.
        System.err.println(command + ": " + failed.getCause());
      }
    }
    System.exit(0);
  }
}
