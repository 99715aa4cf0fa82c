package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.log.SealedText;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownDisksTest {
  private static final int MEMBER = 7;

  @TempDir private Path dir;

  private KnownDisks disks;

  @BeforeEach
  void load() {
    disks = new KnownDisks(dir.resolve("disks"), new Incarnation(0, MEMBER)::equals);
  }

  @Test
  void aDiskMayStartAgainAndAgain() {
    assertThat(disks.refusalOf(start(MEMBER, 5, 50))).isNull();
    assertThat(disks.refusalOf(start(MEMBER, 5, 50))).isNull();
    assertThat(disks.refusalOf(start(MEMBER, 7, 70))).isNull();
  }

  @Test
  void anOlderCopyIsToldSo() {
    disks.refusalOf(start(MEMBER, 7, 70));

    assertThat(disks.refusalOf(start(MEMBER, 6, 60)))
        .isEqualTo(
            Refusal.staleDisk(
                "runs on an older copy of its disk: its boot count is 6, but 7 was already seen"));
  }

  @Test
  void aSecondCopyIsToldSo() {
    disks.refusalOf(start(MEMBER, 7, 70));

    assertThat(disks.refusalOf(start(MEMBER, 7, 71)))
        .isEqualTo(
            Refusal.staleDisk(
                "runs on a copy of its disk: another process already used boot count 7"));
  }

  @Test
  void anOlderCopyIsToldSoHoweverOftenItWasStarted() {
    disks.refusalOf(start(MEMBER, 7, 70));
    Hello copy = start(MEMBER, 9, 91, new Boot(6, 60), new Boot(7, 71), new Boot(8, 81));
    Hello healthy = start(MEMBER, 9, 90, new Boot(6, 60), new Boot(7, 70), new Boot(8, 80));

    assertThat(disks.refusalOf(copy))
        .isEqualTo(
            Refusal.staleDisk(
                "runs on a copy of its disk: another process already used boot count 7"));
    assertThat(disks.refusalOf(healthy)).isNull();
  }

  @Test
  void whoDoesNotRememberSoFarIsBelievedByTheNumber() {
    disks.refusalOf(start(MEMBER, 7, 70));

    assertThat(disks.refusalOf(start(MEMBER, 9, 90, new Boot(8, 80)))).isNull();
  }

  @Test
  void startsAreRememberedAfterARestartOfThisNode() {
    disks.refusalOf(start(MEMBER, 7, 70));
    load();

    assertThat(disks.refusalOf(start(MEMBER, 6, 60))).isNotNull();
    assertThat(disks.refusalOf(start(MEMBER, 7, 71))).isNotNull();
    assertThat(disks.refusalOf(start(MEMBER, 7, 70))).isNull();
  }

  @Test
  void savedWriteGroupsAreRememberedAfterARestartOfThisNode() {
    Boot seen = new Boot(7, 70, 100);
    disks.refusalOf(hello(MEMBER, List.of(seen)));
    disks.reported(new Incarnation(0, MEMBER), seen, 120);
    disks.save();
    load();

    assertThat(disks.refusalOf(hello(MEMBER, List.of(seen, new Boot(8, 80, 119))))).isNotNull();
    assertThat(disks.refusalOf(hello(MEMBER, List.of(seen, new Boot(8, 81, 120))))).isNull();
  }

  @Test
  void aCloneIsRefusedIfItsOriginalVotesWhileItsBootIsSaved() {
    Incarnation disk = new Incarnation(0, MEMBER);
    Boot original = new Boot(7, 70, 100);
    AtomicLong durable = new AtomicLong(100);
    // The question about membership comes between the check of a boot and its write.
    disks =
        new KnownDisks(dir.resolve("disks"), _ -> disks.reported(disk, original, durable.get()));
    disks.refusalOf(hello(MEMBER, List.of(original)));
    durable.set(101);

    assertThat(
            String.valueOf(disks.refusalOf(hello(MEMBER, List.of(original, new Boot(8, 80, 100))))))
        .contains("it started with 100 log writes, but 101 were durable");
    load();
    assertThat(disks.refusalOf(hello(MEMBER, List.of(original)))).isNull();
  }

  @Test
  void theVotesOfAnOriginalStopCountingOnceItsSuccessorIsAdmitted() {
    Incarnation disk = new Incarnation(0, MEMBER);
    Boot original = new Boot(7, 70, 100);
    disks.refusalOf(hello(MEMBER, List.of(original)));
    assertThat(disks.reported(disk, original, 101)).isTrue();

    assertThat(disks.refusalOf(hello(MEMBER, List.of(original, new Boot(8, 80, 101))))).isNull();
    assertThat(disks.reported(disk, original, 102)).isFalse();
  }

  @Test
  void theFileOfAReleaseWithoutWriteGroupsIsRead() throws IOException {
    Files.writeString(dir.resolve("disks"), SealedText.seal(new UUID(0, MEMBER) + " 7 70\n"));
    load();

    assertThat(disks.refusalOf(start(MEMBER, 6, 60))).isNotNull();
    assertThat(disks.refusalOf(start(MEMBER, 7, 70))).isNull();
  }

  @Test
  void membersAreRememberedHoweverManyOthersCome() {
    disks.refusalOf(start(MEMBER, 7, 70));
    for (int other = 1; other <= KnownDisks.OTHERS_MAX + 1; other++) {
      disks.refusalOf(start(100 + other, 7, 70));
    }
    load();

    assertThat(disks.refusalOf(start(MEMBER, 6, 60))).isNotNull();
    assertThat(disks.refusalOf(start(102, 6, 60))).isNotNull();
    assertThat(disks.refusalOf(start(101, 6, 60))).isNull();
  }

  @Test
  void whoCannotBeNotedIsNotAdmitted() throws IOException {
    Files.createDirectories(dir.resolve("disks.new"));

    assertThat(String.valueOf(disks.refusalOf(start(MEMBER, 7, 70))))
        .contains("staleDisk=false")
        .contains("cannot be saved");
    Files.delete(dir.resolve("disks.new"));
    assertThat(disks.refusalOf(start(MEMBER, 7, 70))).isNull();
  }

  @Test
  void aDamagedFileForgetsWithoutBlamingAnybody() throws IOException {
    disks.refusalOf(start(MEMBER, 7, 70));
    Path file = dir.resolve("disks");
    Files.writeString(file, Files.readString(file).replace("7 70", "9 70"));
    load();

    assertThat(disks.refusalOf(start(MEMBER, 7, 70))).isNull();
  }

  private static Hello start(int disk, long boot, long process, Boot... earlier) {
    List<Boot> starts = new ArrayList<>(List.of(earlier));
    starts.add(new Boot(boot, process));
    return hello(disk, starts);
  }

  private static Hello hello(int disk, List<Boot> starts) {
    PeerIdentity.Disk with = new PeerIdentity.Disk(new UUID(0, disk), starts, "small");
    HostPort nowhere = new HostPort("127.0.0.1", 1);
    NodeAddress address = new NodeAddress(nowhere, nowhere);
    return new PeerIdentity(new UUID(1, 1), new UUID(2, 2), 1, with, address)
        .hello(2, Lane.CONTROL);
  }
}
