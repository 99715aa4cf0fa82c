package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.client.admin.Admin;
import dev.ordinal.client.admin.WaitingCall;
import dev.ordinal.client.admin.WaitingCalls;
import dev.ordinal.common.Printable;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.Paged;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The calls that wait at the placer, if the viewer may read the keys of their first tasks. */
record WaitingPage(Sources sources) {
  private static final int RESERVED_MAX = 5;

  /**
   * A call that waits.
   *
   * @param caller null if it has no identity, or the viewer may not know it
   * @param reserved the first of the pools and names that it has reserved
   */
  record Line(
      long position,
      String key,
      int tasks,
      int priority,
      @Nullable String caller,
      long waitedMillis,
      long remainingMillis,
      String lacks,
      List<String> reserved,
      int reservedCount) {
    static Line of(WaitingCall call, boolean isAdministrator) {
      return new Line(
          call.position(),
          KeyNames.of(call.key()),
          call.tasks(),
          call.priority(),
          isAdministrator && !call.caller().isEmpty() ? Printable.of(call.caller()) : null,
          call.waited().toMillis(),
          call.remaining().toMillis(),
          Printable.line(call.lacks()),
          call.reserved().stream().limit(RESERVED_MAX).map(KeyNames::of).toList(),
          call.reserved().size());
    }
  }

  /**
   * One page of the calls.
   *
   * @param total it can exceed what the store lists
   */
  record Calls(long total, Paged<Line> calls) {}

  Calls calls(PageRequest request) {
    List<Key> prefixes =
        ReadableKeys.disjoint(request.viewer().partsOf(Right.READ, request.key("prefix")));
    if (!sources.hasLeader()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "Calls wait at the leader, and there is none.");
    }
    int limit = (int) Math.min(WaitingCalls.LIMIT_MAX, request.offset() + Paged.SIZE);
    Admin admin = sources.client().admin();
    List<WaitingCalls> parts =
        prefixes.isEmpty()
            ? List.of(admin.waitingCalls(null, limit))
            : prefixes.stream().map(prefix -> admin.waitingCalls(prefix, limit)).toList();
    long total = parts.stream().mapToLong(WaitingCalls::total).sum();
    List<WaitingCall> first =
        parts.stream()
            .flatMap(part -> part.calls().stream())
            .sorted(Comparator.comparingLong(WaitingCall::position))
            .limit(limit)
            .toList();
    Paged<WaitingCall> page = Paged.of(first, request.offset());
    int listed = (int) Math.min(total, WaitingCalls.LIMIT_MAX);
    boolean isAdministrator = request.viewer().isAdministrator();
    return new Calls(
        total,
        new Paged<>(listed, page.offset(), page.size(), page.items())
            .map(call -> Line.of(call, isAdministrator)));
  }
}
