package dev.ordinal.node.enrol;

import com.google.common.base.Throwables;
import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects why servers have not answered a call, and gives the advice that fits. */
final class Unanswered {
  private final Map<String, IOException> failures = new LinkedHashMap<>();

  void add(String server, IOException failure) {
    failures.put(server, failure);
  }

  EcsException failure() {
    String causes =
        failures.entrySet().stream()
            .map(each -> each.getKey() + ": " + words(each.getValue()))
            .collect(Collectors.joining("; "));
    return new EcsException(
        EcsException.Kind.SERVER, "no server can answer (%s); %s", causes, advice());
  }

  private String advice() {
    if (failures.values().stream()
        .anyMatch(each -> isRefused(each, CertificateRefused::isUntrusted))) {
      return "a worker that has missed a rotation needs 'ordinal node reconnect SERVER --token"
          + " TOKEN', with a new token";
    }
    return "check the address and the firewall, and that most servers run. A server with a new"
        + " address needs 'ordinal node address', and its workers may need 'ordinal node"
        + " reconnect'";
  }

  /** A refused certificate advises options that a node does not have. */
  private static String words(IOException failure) {
    if (isRefused(failure, CertificateRefused::isUntrusted)) {
      return "its certificate is of another authority";
    } else if (isRefused(failure, CertificateRefused::isForOtherHosts)) {
      return "its certificate is for another address";
    }
    return Objects.requireNonNullElse(failure.getMessage(), "no connection");
  }

  private static boolean isRefused(IOException failure, Predicate<CertificateRefused> flaw) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(cause -> cause instanceof CertificateRefused refused && flaw.test(refused));
  }
}
