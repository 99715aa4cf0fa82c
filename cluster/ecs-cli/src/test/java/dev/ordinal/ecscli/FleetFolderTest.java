package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FleetFolderTest {
  @Test
  void instancesAreListedWhileOneLeaves(@TempDir Path folder) throws Exception {
    FleetFolder fleet = new FleetFolder(folder);
    Files.createDirectories(fleet.instance(1));
    Path arn = Files.writeString(folder.resolve("arn"), "one\n");
    try (ExecutorService process = Executors.newSingleThreadExecutor()) {
      Future<?> comingAndGoing =
          process.submit(() -> {
            for (int i = 0; i < 10_000; i++) {
              Files.delete(Files.createLink(fleet.identity(1), arn));
            }
            return null;
          });
      do {
        assertThat(fleet.registered()).isSubsetOf("one");
      } while (!comingAndGoing.isDone());
      comingAndGoing.get();
    }
  }
}
