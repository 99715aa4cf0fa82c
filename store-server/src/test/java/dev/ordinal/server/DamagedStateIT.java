package dev.ordinal.server;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A state that cannot be used is made again from the log. */
@Tag("store")
class DamagedStateIT {
  private static final int COMMITS = 20;

  @TempDir private Path folder;

  /** What a disk, or a person, can do to a state. */
  enum Damage {
    CHANGED_BYTES {
      @Override
      void strike(Path state) throws IOException {
        for (Path table : files(state, ".sst")) {
          byte[] bytes = Files.readAllBytes(table);
          for (int i = 0; i < 64; i++) {
            bytes[i] ^= 0x5A;
          }
          Files.write(table, bytes);
        }
      }
    },
    FLIPPED_BIT {
      @Override
      void strike(Path state) throws IOException {
        for (Path table : files(state, ".sst")) {
          byte[] bytes = Files.readAllBytes(table);
          bytes[bytes.length / 2] ^= 4;
          Files.write(table, bytes);
        }
      }
    },
    TRUNCATED_TABLE {
      @Override
      void strike(Path state) throws IOException {
        for (Path table : files(state, ".sst")) {
          Files.write(table, new byte[7]);
        }
      }
    },
    NO_TABLES {
      @Override
      void strike(Path state) throws IOException {
        for (Path table : files(state, ".sst")) {
          Files.delete(table);
        }
      }
    },
    NO_POINTER {
      @Override
      void strike(Path state) throws IOException {
        Files.delete(state.resolve("CURRENT"));
      }
    },
    NO_MANIFEST {
      @Override
      void strike(Path state) throws IOException {
        Path manifest = state.resolve(Files.readString(state.resolve("CURRENT")).strip());
        Files.delete(manifest);
      }
    },
    GONE {
      @Override
      void strike(Path state) throws IOException {
        Files.move(state, state.resolveSibling("lost"));
      }
    };

    abstract void strike(Path state) throws IOException;

    private static List<Path> files(Path dir, String suffix) throws IOException {
      try (Stream<Path> files = Files.list(dir)) {
        return files.filter(file -> file.toString().endsWith(suffix)).toList();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void isMadeAgainFromTheLog(Damage damage) throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 1)) {
      ByteString digest = fill(cluster);
      cluster.stop(1);
      damage.strike(cluster.dir(1).resolve("state"));

      cluster.start(1);
      int leader = cluster.awaitLeader();
      // It waits until the leader has applied all that its log has.
      ReadRequest read =
          ReadRequest.newBuilder()
              .addKeys(bytes("k7"))
              .setLinearizable(Linearizable.getDefaultInstance())
              .build();
      assertThat(cluster.stub(leader).read(read).getRows(0).getValue()).isEqualTo(bytes("v7"));
      assertThat(cluster.status(leader).getDigest()).isEqualTo(digest);
    }
  }

  @Test
  void isNotMadeAgainWithoutAWholeLogOrAnotherMember() throws IOException {
    try (TestCluster cluster = TestCluster.start(folder, 1)) {
      ByteString _ = fill(cluster);
      cluster.stop(1);
      Damage.NO_POINTER.strike(cluster.dir(1).resolve("state"));
      Files.delete(cluster.dir(1).resolve("log").resolve("mark"));

      Throwable refused = catchThrowable(() -> cluster.start(1));
      assertThat(refused)
          .hasMessageContaining("no other member is known")
          .hasMessageContaining("restore a backup of " + cluster.dir(1));
      assertThat(ServerExit.of(refused)).isEqualTo(ServerExit.DAMAGED);
      assertThat(cluster.dir(1).resolve("log").resolve("db")).exists();
    }
  }

  private static ByteString fill(TestCluster cluster) {
    int leader = cluster.awaitLeader();
    for (int i = 0; i < COMMITS; i++) {
      var _ = cluster.stub(leader).commit(commit(transaction(put("k" + i, "v" + i))));
    }
    return cluster.status(leader).getDigest();
  }
}
