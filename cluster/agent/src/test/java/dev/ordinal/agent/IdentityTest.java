package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityTest {
  @Test
  void aCopyOnOtherHardwareIsRecognized(@TempDir Path folder) throws Exception {
    Path hardware = Files.writeString(folder.resolve("uuid"), "a\n");
    Identity identity = new Identity(Optional.of(folder.resolve("instance")), hardware);
    identity.write("one");
    assertThat(identity.isOfAnotherMachine()).isFalse();
    Files.writeString(hardware, "b\n");
    assertThat(identity.isOfAnotherMachine()).isTrue();
    Files.delete(hardware);
    assertThat(identity.isOfAnotherMachine()).isFalse();
  }

  @Test
  void aReaderNeverFindsTheFileEmpty(@TempDir Path folder) throws Exception {
    Identity identity = new Identity(Optional.of(folder.resolve("instance")));
    identity.write("one");
    try (ExecutorService agent = Executors.newSingleThreadExecutor()) {
      Future<?> writing =
          agent.submit(() -> IntStream.range(0, 500).forEach(_ -> identity.write("one")));
      do {
        assertThat(identity.read()).contains("one");
      } while (!writing.isDone());
      writing.get();
    }
  }
}
