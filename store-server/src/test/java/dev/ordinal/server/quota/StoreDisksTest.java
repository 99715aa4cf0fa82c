package dev.ordinal.server.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.settings.StoreSettings;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which disk gives the quota, and when a store is full. All figures are MiB. */
class StoreDisksTest {
  private static final Set<Integer> VOTERS = Set.of(1, 2, 3);
  private static final long AUTOMATIC = StoreSettings.AUTOMATIC_QUOTA;

  @Test
  void theSmallestDiskGivesTheQuotaLessItsReserveAndACopyOfTheLiveData() {
    DiskSpace space = space(disk(8000, 100, 0), disk(800, 100, 0), disk(8000, 100, 0));

    assertThat(space.limitingNode()).isEqualTo(2);
    assertThat(space.quotaBytes() >> 20).isEqualTo(800 - 800 / 8 - 50);
    assertThat(space.level()).isEqualTo(DiskSpace.Level.OK);
  }

  @Test
  void aSettingLowersTheQuotaAndCannotRaiseIt() {
    StoreDisks disks = disks(disk(800, 100, 0), disk(800, 100, 0), disk(800, 100, 0));

    DiskSpace lowered = disks.space(120L << 20, DiskSpace.Level.OK);
    assertThat(lowered.quotaBytes() >> 20).isEqualTo(120);
    assertThat(lowered.level()).isEqualTo(DiskSpace.Level.NEARLY_FULL);
    assertThat(lowered.advice(false))
        .contains("100 MiB of a quota of 120 MiB", "journal quota --mib");
    assertThat(disks.space(5000L << 20, DiskSpace.Level.OK).quotaBytes() >> 20).isEqualTo(650);
  }

  @Test
  void aFullStoreStillHasRoomToDeleteAllItsData() {
    MemberDisk full = disk(800, 467, 0);
    DiskSpace space = space(full, full, full);

    assertThat(space.level()).isEqualTo(DiskSpace.Level.FULL);
    assertThat(full.free()).isGreaterThan(full.live() + full.reserve() / 2);
    assertThat(space.room().forDeletes()).isPositive();
  }

  @Test
  void aFullStoreResumesOnlyWellBelowItsQuota() {
    StoreDisks disks = disks(disk(800, 98, 0), disk(800, 98, 0), disk(800, 98, 0));

    assertThat(disks.space(100L << 20, DiskSpace.Level.FULL).level())
        .isEqualTo(DiskSpace.Level.FULL);
    assertThat(disks.space(110L << 20, DiskSpace.Level.FULL).level())
        .isEqualTo(DiskSpace.Level.NEARLY_FULL);
  }

  @Test
  void aMinorityWhoseDiskAnotherProgramFillsDoesNotStopWrites() {
    assertThat(space(disk(800, 100, 700), disk(800, 100, 0), disk(800, 100, 0)).level())
        .isEqualTo(DiskSpace.Level.OK);
  }

  @Test
  void aMajorityWhoseDisksAnotherProgramFillsStopsWrites() {
    DiskSpace space = space(disk(800, 100, 700), disk(800, 100, 0), disk(800, 100, 690));

    assertThat(space.level()).isEqualTo(DiskSpace.Level.FULL);
    assertThat(space.advice(false))
        .contains("the disk of node 3", "writes resume below")
        .doesNotContain("hold");
    assertThat(space.advice(true)).contains("ordinal journal release NAME");
  }

  @Test
  void otherFilesThatWereThereAtTheStartMakeADiskSmaller() {
    MemberDisk small = disk(8000, 100, 7200).after(null);
    MemberDisk roomy = disk(8000, 100, 0).after(null);

    assertThat(space(small, roomy, roomy).quotaBytes() >> 20).isEqualTo(800 - 800 / 8 - 50);
    assertThat(space(disk(8000, 100, 7900).after(small), roomy, roomy).level())
        .as("another program has filled it since")
        .isEqualTo(DiskSpace.Level.OK);
    assertThat(space(disk(8000, 100, 7890).after(null), roomy, roomy).level())
        .as("and the replica was restarted")
        .isEqualTo(DiskSpace.Level.OK);
  }

  @Test
  void aMinorityThatItsOwnDataFillsStopsWrites() {
    assertThat(space(disk(800, 400, 150), disk(8000, 400, 0), disk(8000, 400, 0)).level())
        .isEqualTo(DiskSpace.Level.FULL);
  }

  @Test
  void theDiskOfAMemberThatIsDownMustStillHoldTheState() {
    StoreDisks disks =
        new StoreDisks(
            Map.of(1, disk(8000, 700, 0), 2, disk(8000, 700, 0)),
            Map.of(3, disk(800, 100, 0)),
            VOTERS);

    assertThat(disks.space(AUTOMATIC, DiskSpace.Level.OK).level()).isEqualTo(DiskSpace.Level.FULL);
  }

  @Test
  void unflushedCommandsTakeRoomAndDoNotMakeTheStoreFull() {
    MemberDisk busy = new MemberDisk(800L << 20, 300L << 20, 500L << 20, 0, 0, 64L << 20, false);
    DiskSpace space = space(busy, busy, busy);

    assertThat(space.room().forWrites()).isNegative();
    assertThat(space.level()).isEqualTo(DiskSpace.Level.OK);
  }

  private static DiskSpace space(MemberDisk one, MemberDisk two, MemberDisk three) {
    return disks(one, two, three).space(AUTOMATIC, DiskSpace.Level.OK);
  }

  private static StoreDisks disks(MemberDisk one, MemberDisk two, MemberDisk three) {
    return new StoreDisks(Map.of(1, one, 2, two, 3, three), Map.of(), VOTERS);
  }

  /** Half of the state is live data. */
  private static MemberDisk disk(long size, long state, long others) {
    return new MemberDisk(
        size << 20, (size - state - others) << 20, state << 20, 0, state << 19, 0, false);
  }
}
