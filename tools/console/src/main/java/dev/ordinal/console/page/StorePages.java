package dev.ordinal.console.page;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.Timeline;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.ReplicaLine;
import dev.ordinal.console.view.StoreSample;
import dev.ordinal.console.view.Trouble;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of the store as a whole: its pulse, the overview, and moments. */
public record StorePages(Sources sources) {
  /**
   * What the frame of every page shows. A page reads its view again when this changes.
   *
   * @param leader 0 for none
   * @param historyId when it changes, all that a page has read is void
   */
  public record Pulse(
      String identity,
      boolean administrator,
      boolean answered,
      int leader,
      long replicasDown,
      String historyId,
      long order,
      @Nullable When oldest,
      @Nullable When latest) {}

  /** An order ID, and its time in milliseconds since 1970. */
  public record When(long order, @Nullable Long time) {
    static When of(StoreMoment moment) {
      return new When(
          moment.order().value(), moment.time().map(Instant::toEpochMilli).orElse(null));
    }
  }

  /** The health of the store. */
  public record Overview(
      List<Trouble> troubles,
      List<ReplicaLine.Shown> replicas,
      List<StoreSample.Rates> rates,
      @Nullable StoreSpace space,
      @Nullable Backup backup) {}

  /**
   * The last backup that any replica has reported. An overview has none before the first answer.
   *
   * @param ageMillis null if there was no backup
   * @param current whether a replica still answers
   */
  public record Backup(@Nullable Long ageMillis, boolean current) {
    static Backup of(ReplicaStatus reported, StoreSample sample) {
      return new Backup(
          reported
              .lastBackup()
              .map(backup -> sample.millis() - backup.time().toEpochMilli())
              .orElse(null),
          sample.isAnswered());
    }
  }

  /** The pulse for pages that show {@code history}. */
  public Pulse pulse(Viewer viewer, HistoryId history) {
    StoreSample sample = sources.monitor().last();
    Timeline.Span retained = sources.contents().retained();
    return new Pulse(
        viewer.identity(),
        viewer.isAdministrator(),
        sample.isAnswered(),
        sample.leader().map(ReplicaLine::node).orElse(0),
        sample.replicas().stream().filter(replica -> replica.status() == null).count(),
        history.toString(),
        sample.order(),
        retained == null ? null : When.of(retained.oldest()),
        retained == null ? null : When.of(retained.latest()));
  }

  /** The overview, with {@code others} after the troubles of the store. */
  public Overview overview(List<Trouble> others) {
    StoreSample sample = sources.monitor().last();
    return new Overview(
        Stream.concat(Trouble.ofStore(sample).stream(), others.stream()).toList(),
        sample.replicas().stream().map(ReplicaLine::shown).toList(),
        sources.monitor().rates(),
        sample.health().map(ReplicaStatus::space).orElse(null),
        sources.monitor().lastHealth().map(health -> Backup.of(health, sample)).orElse(null));
  }

  /** The moment at the order ID {@code at}, or else at {@code time}. */
  When moment(PageRequest request) {
    Timeline timeline = sources.client().timeline();
    return When.of(
        request.at().isPresent()
            ? timeline.at(OrderId.of(request.at().getAsLong()))
            : timeline.at(Instant.ofEpochMilli(request.requiredNumber("time"))));
  }
}
