package dev.ordinal.terminal;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that returns its exit code. Its help lists the options as they are declared. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract class Verb implements Callable<Integer> {
  /** The version that programs print. A test compares it with that of the build. */
  public static final String VERSION = "ordinal 0.10.0-SNAPSHOT";

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec spec;

  protected final CommandSpec spec() {
    return spec;
  }

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Writes over the last line of standard error. */
  protected final void showProgress(String text) {
    err().append('\r').append(text).flush();
  }

  /** An error of usage, which also says where to read how the verb is used. */
  protected final ParameterException usage(@Nullable String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Prints {@code ready}, and waits until the process is told to end; then {@code stop} runs. */
  public static int serve(String ready, Runnable stop) throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(stop));
    System.out.println(ready);
    new CountDownLatch(1).await();
    return 0;
  }
}
