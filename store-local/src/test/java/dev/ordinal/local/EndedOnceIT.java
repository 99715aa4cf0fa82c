package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EndedOnceIT {
  @Test
  void closingTwiceEndsOnce() {
    AtomicInteger times = new AtomicInteger();
    EndedOnce guard = EndedOnce.by(times::incrementAndGet);

    guard.close();
    guard.close();

    assertThat(times).hasValue(1);
  }

  @Test
  void aProcessThatIsToldToEndEndsItFirst() throws Exception {
    Process process =
        new ProcessBuilder(Launcher.ofThisJvm(Patient.class.getName(), List.of()).words())
            .redirectErrorStream(true)
            .start();
    assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");

    // Process.destroy() would close its output too.
    assertThat(process.toHandle().destroy()).isTrue();

    assertThat(process.inputReader(StandardCharsets.UTF_8).lines())
        .containsExactly("first", "ended");
  }

  /** A program that does nothing until it is told to end. */
  static final class Patient {
    public static void main(String[] arguments) throws InterruptedException {
      EndedOnce.by(() -> System.out.println("ended"))
          .precedeWith(() -> System.out.println("first"));
      System.out.println("ready");
      Thread.currentThread().join();
    }
  }
}
