package dev.ordinal.journal.merging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MergePolicyTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @ValueSource(longs = {1_000, 30_000, 700_000})
  void tablesStayFewAndEachByteIsCopiedOnlyAFewTimes(long flushBytes) {
    List<StoredTable> level = new ArrayList<>();
    long written = 0;
    long copied = 0;
    for (int flush = 0; flush < 5_000; flush++) {
      level.add(new StoredTable("table " + flush, 1, Footprint.ofFile(flushBytes)));
      written += flushBytes;
      for (List<StoredTable> run : MergePolicy.runs(level)) {
        long bytes = run.stream().mapToLong(table -> table.footprint().bytes()).sum();
        int at = level.indexOf(run.getFirst());
        level.subList(at, at + run.size()).clear();
        level.add(at, new StoredTable(run.getFirst().name(), 1, Footprint.ofFile(bytes)));
        copied += bytes;
      }
      assertThat((long) level.size()).isLessThan(20 + written / (2 * MIB));
    }
    assertThat(copied).isLessThan(10 * written);
  }

  @Test
  void noRunSpansTwoGenerations() {
    List<StoredTable> first = tables(10, 1, 1_000);
    List<StoredTable> second = tables(7, 50, 1_000);
    List<StoredTable> third = tables(8, 90, 1_000);
    assertThat(MergePolicy.runs(join(join(first, second), third))).containsExactly(first, third);
  }

  @Test
  void aLargeTableIsNeverRewritten() {
    List<StoredTable> small = tables(300, 1, 1_000);
    assertThat(MergePolicy.runs(join(tables(20, 1, 2 * MIB), small))).containsExactly(small);
  }

  @Test
  void aBacklogIsMergedInBoundedSteps() {
    assertThat(MergePolicy.runs(tables(1_100, 1, 1_000)))
        .extracting(List::size)
        .containsExactly(512, 512, 76);
    assertThat(MergePolicy.runs(tables(100, 1, MIB)))
        .extracting(List::size)
        .containsExactly(64, 36);
  }

  @Test
  void aLargeBlobFileIsCopiedOnlyForACrowdOfSmallOnes() {
    StoredTable few = new StoredTable("few", 1, new Footprint(100, 32 * MIB, 30 * MIB));
    StoredTable crowd = new StoredTable("crowd", 1, new Footprint(128, 32 * MIB, 30 * MIB));
    assertThat(MergePolicy.runs(List.of(few))).isEmpty();
    assertThat(MergePolicy.runs(List.of(crowd))).containsExactly(List.of(crowd));
  }

  @Test
  void blobFilesAreCollectedOnlyForMuchGarbageOrManyFiles() {
    Footprint blobs = new Footprint(100, 1_000 * MIB, 10 * MIB);
    assertThat(MergePolicy.collectsBlobs(Footprint.NONE, 0)).isFalse();
    assertThat(MergePolicy.collectsBlobs(blobs, 200 * MIB)).isFalse();
    assertThat(MergePolicy.collectsBlobs(blobs, 300 * MIB)).isTrue();
    assertThat(MergePolicy.collectsBlobs(new Footprint(700, 1_000 * MIB, MIB), 0)).isTrue();
  }

  @Test
  void onlyALargeFamilyWithManyDeletionsIsPurged() {
    assertThat(MergePolicy.purges(1_000, 300, 100 * MIB)).isTrue();
    assertThat(MergePolicy.purges(1_000, 200, 100 * MIB)).isFalse();
    assertThat(MergePolicy.purges(1_000, 500, MIB)).isFalse();
  }

  private static List<StoredTable> tables(int count, long generation, long bytes) {
    return Collections.nCopies(count, new StoredTable("any", generation, Footprint.ofFile(bytes)));
  }

  private static List<StoredTable> join(List<StoredTable> first, List<StoredTable> second) {
    List<StoredTable> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
