package dev.ordinal.server.backlog;

/** A request from its arrival until it is applied or refused. */
final class Entry {
  final Request request;
  final Flow flow;
  final long arrivedNanos;

  /** Chosen while it is the first of its flow. */
  Lane lane = Lane.URGENT;

  /** What its flow was charged when it was proposed. */
  long estimateNanos;

  long proposedNanos;

  /** Whether so little was in flight before it that its decision shows the latency. */
  boolean timesLatency;

  /** Whether so few bytes were in flight with it that they add nothing to that latency. */
  boolean isBare;

  boolean isDecided;

  Entry(Request request, Flow flow, long arrivedNanos) {
    this.request = request;
    this.flow = flow;
    this.arrivedNanos = arrivedNanos;
  }

  Work work() {
    return request.work();
  }
}
