package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.usage.Usage;
import dev.ordinal.manager.usage.UsageLedger;
import dev.ordinal.manager.usage.UsageReport;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;

class UsageTextTest {
  private static UsageReport report() {
    UsageLedger ledger = new UsageLedger(new Moment(86_400_000), 2);
    Usage day =
        new Usage(2, 3_000, 2_000, new Resources(512, 2_048, 250).times(3_600_000), Resources.NONE);
    ledger.add(new UsageLedger.Cell(LocalDate.EPOCH, "-A1"), day);
    ledger.add(new UsageLedger.Cell(LocalDate.EPOCH.plusDays(1), "-A1"), day);
    return UsageReport.of(ledger);
  }

  @Test
  void aShareStaysTextInASpreadsheet() {
    assertThat(new UsageText(report(), true).csv())
        .startsWith("day,share,attempts,cpuHours,")
        .contains("1970-01-02,\"'-A1\",2,0.500000,2.000000,0.250000,1.500000,2.000000,0.000000");
  }

  @Test
  void theTotalsAddUpTheDays() {
    UsageText text = new UsageText(report(), false);
    assertThat(text.table()).containsPattern("-A1 +4 +1.00 +4.00 +0.50 +1.50 +2.00");
    assertThat(Times.SECONDS.mapper().readTree(text.json()).at("/0/gpuHours").asDouble())
        .isEqualTo(0.5);
  }

  @Test
  void useThatWasNotMeasuredIsNoZero() {
    UsageText text = new UsageText(report(), false);

    assertThat(text.table()).containsPattern("0.00( +-){6}");
    assertThat(text.csv()).endsWith("0.000000,,,,,,");
    assertThat(text.json()).contains("\"usedCpuHours\" : null");
  }
}
