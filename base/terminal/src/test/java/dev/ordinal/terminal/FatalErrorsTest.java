package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class FatalErrorsTest {
  private static final int ENDED = 42;
  private static final int WENT_ON = 0;

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "AN_ERROR_ENDS_A_THREAD, 42",
    "A_LIBRARY_LOGS_THAT_THE_STACK_IS_FULL, 42",
    "A_LIBRARY_OF_THE_JDK_LOGS_THAT_MEMORY_IS_FULL, 42",
    "AN_EXCEPTION_ENDS_A_THREAD, 0",
    "A_LIBRARY_LOGS_THAT_IT_MISSES_A_CLASS, 0"
  })
  void aProgramEndsWhenAThreadMetAnError(Case which, int exitCode) throws Exception {
    assertThat(run(which, System.getProperty("java.class.path"))).isEqualTo(exitCode);
  }

  @Test
  void aProgramThatLogsWithAnotherLibraryEndsToo() throws Exception {
    String others =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.contains("logback"))
            .collect(Collectors.joining(File.pathSeparator));
    assertThat(run(Case.AN_ERROR_ENDS_A_THREAD, others)).isEqualTo(ENDED);
    assertThat(dir.resolve("output")).content().contains("AssertionError: of a thread");
    assertThat(run(Case.AN_EXCEPTION_ENDS_A_THREAD, others)).isEqualTo(WENT_ON);
  }

  /** Its exit code. */
  private int run(Case which, String classPath) throws IOException, InterruptedException {
    Process program =
        new ProcessBuilder(
                List.of(
                    ProcessHandle.current().info().command().orElse("java"),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    classPath,
                    Program.class.getName(),
                    which.name()))
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve("output").toFile())
            .start();
    return program.waitFor();
  }

  /** What happens to a thread of the program. */
  enum Case {
    AN_ERROR_ENDS_A_THREAD {
      @Override
      void run() {
        throw new AssertionError("of a thread");
      }
    },
    A_LIBRARY_LOGS_THAT_THE_STACK_IS_FULL {
      @Override
      void run() {
        LoggerFactory.getLogger("library")
            .warn("a task failed", new IllegalStateException(new StackOverflowError()));
      }
    },
    A_LIBRARY_OF_THE_JDK_LOGS_THAT_MEMORY_IS_FULL {
      @Override
      void run() {
        java.util.logging.Logger.getLogger("library")
            .log(java.util.logging.Level.SEVERE, "a call failed", new OutOfMemoryError("direct"));
      }
    },
    AN_EXCEPTION_ENDS_A_THREAD {
      @Override
      void run() {
        throw new IllegalStateException("of a thread");
      }
    },
    A_LIBRARY_LOGS_THAT_IT_MISSES_A_CLASS {
      @Override
      void run() {
        LoggerFactory.getLogger("library").warn("slower", new NoClassDefFoundError("Fast"));
      }
    };

    abstract void run();
  }

  /** Ends with {@link #WENT_ON} if nothing ended it before. */
  static final class Program {
    private Program() {}

    public static void main(String[] which) throws InterruptedException {
      FatalErrors.endTheProcess(_ -> ENDED);
      Thread thread = Thread.ofPlatform().start(Case.valueOf(which[0])::run);
      thread.join();
      System.exit(WENT_ON);
    }
  }
}
