package dev.ordinal.manager.remote;

import dev.ordinal.client.internal.tls.TlsWarmUp;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Starts {@code batch} and {@code cluster}: as a {@link ThinClient}, or else as the whole program.
 * It knows that program only by name. Loading its main class would load the parser, which no AOT
 * cache can hold, and the search for that would open most jars.
 */
public final class ThinMain {
  private ThinMain() {}

  public static void main(String[] arguments) throws Throwable {
    System.exit(execute(arguments));
  }

  /**
   * Runs one command of this process, and returns its exit code.
   *
   * @param arguments the main class of the whole program, its name such as {@code batch}, and its
   *     words
   */
  public static int execute(String... arguments) throws Throwable {
    TlsWarmUp.start();
    String[] words = Arrays.copyOfRange(arguments, 2, arguments.length);
    OptionalInt code = ThinClient.run("ordinal " + arguments[1], words);
    if (code.isPresent()) {
      return code.getAsInt();
    }
    try {
      return (int)
          Class.forName(arguments[0])
              .getMethod("execute", String[].class)
              .invoke(null, (Object) words);
    } catch (InvocationTargetException failed) {
      throw failed.getTargetException();
    }
  }
}
