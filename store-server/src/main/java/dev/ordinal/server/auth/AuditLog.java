package dev.ordinal.server.auth;

import dev.ordinal.server.membership.Claim;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The audit log: each refusal, and each change by an administrator. */
public final class AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger("ordinal.audit");

  private AuditLog() {}

  public static void refused(Principal who, String method, @Nullable String why) {
    LOG.atWarn()
        .addKeyValue("identity", who.name())
        .addKeyValue("method", method)
        .addKeyValue("why", why)
        .log("refused");
  }

  /** An operator named the administrator in a file in the data directory. */
  public static void appointed(String identity) {
    LOG.atWarn()
        .addKeyValue("identity", identity)
        .log("became an administrator through a file in the data directory");
  }

  /** {@code by} is null if no rules existed when the call came. */
  public static void askedToAdmit(@Nullable AuthorizedCall by, Claim node) {
    ofNode(ofCaller(by), node).log("asked to admit a node");
  }

  /** Logged by each replica that applies the admission. */
  public static void admittedNode(Claim node) {
    ofNode(LOG.atInfo(), node).log("admitted a node");
  }

  public static void dismissedNode(@Nullable AuthorizedCall by, Claim node) {
    ofNode(ofCaller(by), node).log("withdrew the admission of a node");
  }

  private static LoggingEventBuilder ofCaller(@Nullable AuthorizedCall call) {
    return LOG.atInfo()
        .addKeyValue("identity", (call == null ? Principal.NOBODY : call.who()).name());
  }

  private static LoggingEventBuilder ofNode(LoggingEventBuilder line, Claim node) {
    return line.addKeyValue("node", node.node())
        .addKeyValue("certificate", node.name())
        .addKeyValue("disk", node.disk());
  }

  public static void boundNode(int node, String name) {
    LOG.atInfo()
        .addKeyValue("node", node)
        .addKeyValue("certificate", name)
        .log("bound a member to its certificate name");
  }

  /** The leader replaced the lost disk of a member automatically. */
  public static void replacedDisk(int node, String name) {
    LOG.atInfo()
        .addKeyValue("node", node)
        .addKeyValue("certificate", name)
        .log("admitted the new disk of a member");
  }

  /** An operator listed the names in a file in the data directory. */
  public static void trustedNodes(Set<String> names) {
    LOG.atWarn()
        .addKeyValue("certificates", names)
        .log("admitting the nodes listed in trusted-nodes");
  }

  /** {@code change} is the request as one line of text. */
  public static void changed(AuthorizedCall call, String change) {
    LOG.atInfo()
        .addKeyValue("identity", call.who().name())
        .addKeyValue("method", call.method())
        .addKeyValue("change", change)
        .log("asked for a change");
  }
}
