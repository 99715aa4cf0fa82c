package dev.ordinal.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BackupCatalogTest {
  private final Map<String, Long> objects = new HashMap<>();
  private final Map<String, String> defects = new HashMap<>();
  private JournalHead head = JournalHead.NONE;

  private BaseName base(long order, long time) {
    BaseName base = new BaseName(order, time, head.segment() + 1, 7);
    objects.put(base.piece(0), 10L);
    objects.put(base.manifest(), 10L);
    return base;
  }

  private SegmentName segment(long after, long last, long time) {
    long number = head.segment() + 1;
    SegmentName segment = new SegmentName(number, number, after, last, time);
    objects.put(segment.toString(), 10L);
    head = new JournalHead(number, last, time);
    return segment;
  }

  private BackupCatalog catalog() {
    return new BackupCatalog(objects, head, defects);
  }

  private List<String> ranges() {
    return catalog().restorable().stream().map(r -> r.firstOrder() + "-" + r.lastOrder()).toList();
  }

  @Test
  void aFollowerThatLostItsPlaceLeavesTwoRangesAndNoDamage() {
    base(10, 100);
    segment(10, 20, 200);
    BaseName second = base(50, 500);
    segment(50, 60, 600);
    assertThat(ranges()).containsExactly("10-20", "50-60");
    assertThat(catalog().problems()).isEmpty();

    objects.keySet().removeIf(name -> name.startsWith(second.toString()));
    assertThat(catalog().problems()).singleElement().asString().contains("50-* is missing");
  }

  @Test
  void everyMissingSegmentIsNamedEvenWithoutATransaction() {
    base(10, 100);
    List<SegmentName> all =
        List.of(segment(10, 10, 0), segment(10, 20, 200), segment(20, 20, 0), segment(20, 20, 0));
    for (SegmentName lost : all) {
      objects.remove(lost.toString());
      assertThat(catalog().problems())
          .singleElement()
          .asString()
          .startsWith("journal/%010d-* is missing".formatted(lost.first()));
      objects.put(lost.toString(), 10L);
    }
  }

  @Test
  void anUnfinishedBaseIsNoDamageButALostManifestIs() {
    BaseName base = base(10, 100);
    objects.remove(base.manifest());
    assertThat(catalog().problems()).containsExactly(base.manifest() + " is missing");
    objects.put(base.marker(), 1L);
    assertThat(catalog().problems()).isEmpty();
    assertThat(catalog().unfinished()).containsExactly(base);
  }

  @Test
  void theSegmentsOfTwoWritersMakeOneRange() {
    base(10, 100);
    segment(10, 20, 200);
    segment(20, 30, 300);
    objects.put(new SegmentName(1, 1, 10, 25, 250).toString(), 10L);
    objects.put(new SegmentName(2, 2, 25, 27, 270).toString(), 10L);
    objects.put(new SegmentName(3, 3, 27, 40, 400).toString(), 10L);
    assertThat(ranges()).containsExactly("10-40");
    assertThat(catalog().problems()).isEmpty();
  }

  @Test
  void aBaseNeedsLaterChangesEvenIfAnotherWriterGaveThemALowNumber() {
    segment(10, 17, 170);
    base(17, 170);
    SegmentName other = new SegmentName(1, 1, 10, 20, 200);
    objects.put(other.toString(), 10L);
    segment(20, 22, 220);
    assertThat(ranges()).containsExactly("17-22");
    assertThat(Expired.before(999, catalog()).segments()).doesNotContain(other);
  }

  @Test
  void onlySmallConsecutiveSegmentsAreMergedAndOnlyOnce() {
    List<SegmentName> first = List.of(segment(0, 1, 1), segment(1, 2, 2));
    objects.put(segment(2, 3, 3).toString(), 4L << 20);
    segment(3, 4, 4);
    List<SegmentName> afterGap = List.of(segment(9, 10, 5), segment(10, 10, 0));
    assertThat(catalog().segments().mergeable()).containsExactly(first, afterGap);

    objects.put(SegmentName.merging(first).toString(), 20L);
    assertThat(catalog().segments().mergeable()).containsExactly(afterGap);
    assertThat(catalog().segments().replaced()).isEqualTo(first);
  }

  @Test
  void aDamagedBaseOffersNothingAndTakesThePlaceOfNoOther() {
    BaseName old = base(10, 100);
    segment(10, 20, 200);
    defects.put(base(20, 200).piece(0), "one");
    defects.put(base(30, 300).piece(0), "another");
    assertThat(ranges()).containsExactly("10-20");
    assertThat(catalog().chainAt(20).map(Chain::base)).contains(old);
    assertThat(Expired.before(999, catalog()).bases()).isEmpty();

    base(40, 400);
    assertThat(Expired.before(999, catalog()).bases()).hasSize(3);
  }

  @Test
  void aFollowerResumesOnlyWhereItsChangesCanBeRestored() {
    base(0, 100);
    assertThat(catalog().resumption(0)).contains(JournalHead.NONE);
    assertThat(catalog().resumption(1)).isEmpty();

    defects.put(segment(0, 5, 200).toString(), "rotten");
    segment(5, 7, 300);
    assertThat(ranges()).containsExactly("0-0");
    assertThat(catalog().problems()).singleElement().asString().startsWith("rotten");
    assertThat(catalog().resumption(0)).isEmpty();

    base(9, 400);
    assertThat(catalog().resumption(0)).contains(new JournalHead(2, 9, 400));
  }

  @Test
  void aJournalWithoutAnyBaseIsAProblem() {
    segment(3, 5, 200);
    assertThat(catalog().problems()).singleElement().asString().contains("no base leads");
  }

  @Test
  void anOlderBaseStaysIfItLeadsFurther() {
    objects.remove(segment(0, 10, 50).toString());
    base(10, 100);
    segment(10, 30, 300);
    objects.put(new BaseName(20, 200, 1, 7).manifest(), 10L);
    assertThat(catalog().chainAt(25).map(Chain::lastOrder)).contains(30L);
    assertThat(Expired.before(250, catalog()).bases()).isEmpty();
  }

  @Test
  void namesHoldEveryOrderIdAndNoMore() {
    long high = Long.MAX_VALUE - 1;
    BaseName base = base(high, 100);
    SegmentName segment = segment(high, high + 1, 200);
    assertThat(ranges()).containsExactly(high + "-" + (high + 1));
    assertThat(BaseName.ofPiece(base.manifest().replace("922", "999"))).isEmpty();
    assertThat(SegmentName.of(segment.toString().replace("922", "999"))).isEmpty();
  }

  /** Times equal order IDs here. */
  @Test
  void pruningKeepsEveryMomentFromItsTimeOn() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      long end = randomBackup(random);
      long kept = random.nextLong(end + 5);
      List<Long> before = momentsFrom(kept, end);

      Expired expired = Expired.before(kept, catalog());
      expired.bases().forEach(base -> catalog().piecesOf(base).forEach(objects::remove));
      expired.segments().forEach(segment -> objects.remove(segment.toString()));

      assertThat(momentsFrom(kept, end)).as("seed %d", seed).isEqualTo(before);
      assertThat(catalog().problems()).as("seed %d", seed).isEmpty();
      assertThat(catalog().chains())
          .filteredOn(chain -> chain.base().timeMillis() <= kept)
          .hasSizeLessThanOrEqualTo(1);
    }
  }

  private long randomBackup(Random random) {
    objects.clear();
    head = JournalHead.NONE;
    long order = base(3, 3).order();
    for (int step = 0; step < 20; step++) {
      switch (random.nextInt(8)) {
        case 0 -> order = base(order + 9, order + 9).order();
        case 1 -> base(order, order);
        case 2 -> merge();
        default -> {
          long last = order + random.nextInt(3);
          order = segment(order, last, last).lastOrder();
        }
      }
    }
    return order;
  }

  private void merge() {
    for (List<SegmentName> run : catalog().segments().mergeable()) {
      objects.put(SegmentName.merging(run).toString(), 10L);
      run.forEach(segment -> objects.remove(segment.toString()));
    }
  }

  /** For each time, the last order ID at or before it that can be restored; -1 for none. */
  private List<Long> momentsFrom(long first, long last) {
    BackupCatalog catalog = catalog();
    List<Long> moments = new ArrayList<>();
    for (long time = first; time <= Math.max(first, last); time++) {
      long wanted = time;
      moments.add(catalog.chainAt(time).map(c -> Math.min(wanted, c.lastOrder())).orElse(-1L));
    }
    return moments;
  }
}
