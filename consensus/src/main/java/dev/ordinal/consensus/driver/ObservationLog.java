package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Observation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs the observations of the core. */
final class ObservationLog {
  private static final Logger LOGGER = LoggerFactory.getLogger("dev.ordinal.consensus");

  private ObservationLog() {}

  static void log(int replica, Observation observation) {
    switch (observation) {
      case Observation.Campaigned(var ballot) ->
          at(Level.INFO, replica).addKeyValue("ballot", ballot).log("starting an election");
      case Observation.Elected(var ballot) ->
          at(Level.INFO, replica).addKeyValue("ballot", ballot).log("elected leader");
      case Observation.SteppedDown(var ballot, var reason) ->
          at(Level.INFO, replica)
              .addKeyValue("ballot", ballot)
              .addKeyValue("reason", reason)
              .log("stepped down as leader");
      case Observation.LeaderChanged(int node) ->
          at(Level.INFO, replica).addKeyValue("leader", node).log("leader changed");
      case Observation.TailReplaced(long slot) ->
          at(Level.INFO, replica)
              .addKeyValue("slot", slot)
              .log("discarded conflicting undecided entries");
      case Observation.ConfigurationChanged(var now, boolean votes) ->
          at(Level.INFO, replica)
              .addKeyValue("configuration", now.number())
              .addKeyValue("votes", votes)
              .log("membership changed");
      case Observation.HandingOver(int target) ->
          at(Level.INFO, replica).addKeyValue("target", target).log("transferring leadership");
      case Observation.Resynced(int member) ->
          at(Level.DEBUG, replica).addKeyValue("member", member).log("resending undecided entries");
      case Observation.FellBehind(int member, long decided) ->
          at(Level.INFO, replica)
              .addKeyValue("member", member)
              .addKeyValue("decided", decided)
              .log("a lagging member is catching up from the log");
      case Observation.Compacted(long slot) ->
          at(Level.DEBUG, replica).addKeyValue("slot", slot).log("compacted the log");
      case Observation.OutOfLog(int from, long base) ->
          at(Level.DEBUG, replica)
              .addKeyValue("from", from)
              .addKeyValue("base", base)
              .log("needs a snapshot: a peer has compacted the missing entries");
    }
  }

  private static LoggingEventBuilder at(Level level, int replica) {
    return LOGGER.atLevel(level).addKeyValue("replica", replica);
  }
}
