package dev.ordinal.engine.queue;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Topology;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** This is the stored form of a {@link QueueHead}. */
record HeadRow(List<Work> work, boolean backfill, boolean reserves) {
  /** Describes waiting work. Its queries are text in the language of constraints. */
  record Work(
      String owner,
      Entitlement entitlement,
      int tasks,
      int together,
      Arrival arrival,
      Need need,
      List<String> queries,
      Topology topology,
      String group,
      long holdMillis,
      List<String> declined) {
    private static Work of(WaitingWork work) {
      Shape shape = work.shape();
      Rules rules = shape.rules();
      return new Work(
          work.owner(),
          shape.entitlement(),
          work.tasks(),
          shape.together(),
          work.arrival(),
          shape.need(),
          rules.queries().stream().map(Object::toString).toList(),
          new Topology(rules.distinctInstance(), rules.sameAttribute()),
          rules.group(),
          shape.holdMillis(),
          shape.declined());
    }

    private WaitingWork parsed() {
      Stream.of(owner, entitlement, arrival.since(), need.gpu(), group)
          .forEach(Objects::requireNonNull);
      Rules rules =
          new Rules(group, queries.stream().map(InstanceQuery::parse).toList(), false, List.of())
              .with(topology);
      return new WaitingWork(
          owner,
          new Shape(entitlement, need, rules, together, holdMillis, declined),
          tasks,
          arrival);
    }
  }

  static HeadRow of(QueueHead head) {
    return new HeadRow(
        head.work().stream().map(Work::of).toList(), head.backfill(), head.reserves());
  }

  HeadRow firstHalf() {
    return new HeadRow(work.subList(0, work.size() / 2), backfill, reserves);
  }

  /** Parses the queries once for each version of a row, because the catalog keeps this object. */
  record Parsed(QueueHead head) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Parsed of(HeadRow row) {
      return new Parsed(
          new QueueHead(row.work.stream().map(Work::parsed).toList(), row.backfill, row.reserves));
    }
  }
}
