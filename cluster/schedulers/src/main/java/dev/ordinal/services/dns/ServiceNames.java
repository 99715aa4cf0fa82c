package dev.ordinal.services.dns;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Target;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Answers DNS queries for the targets of a service (RFC 1035; SRV: RFC 2782). The name is {@code
 * SERVICE.CLUSTER.DOMAIN}, with or without the prefix {@code _ANY._tcp.} that clients of SRV
 * records use. If {@code ANY} is the name or container port of one of several load balancers, the
 * answer has the ports for that one.
 */
final class ServiceNames {
  /** How long answers may be cached. Tasks that are removed keep answering for longer. */
  static final long TTL_SECONDS = 2;

  /** The size of UDP answers for clients that do not state a size (RFC 1035, section 4.2.1). */
  private static final int DATAGRAM_BYTES = 512;

  private static final int PAYLOAD_BYTES_MAX = 8_192;

  /** A name has at most 255 bytes; service, cluster and task need the rest. */
  private static final int DOMAIN_BYTES_MAX = 80;

  private static final long SERIAL_MASK = 0xFFFF_FFFFL;

  private final Name domain;

  /**
   * @param domain such as {@code ordinal.internal}
   * @throws IllegalArgumentException if it is not valid
   */
  ServiceNames(String domain) {
    try {
      this.domain = Name.fromString(domain, Name.root);
    } catch (TextParseException malformed) {
      throw new IllegalArgumentException("'%s' is not a valid domain".formatted(domain), malformed);
    }
    if (this.domain.length() > DOMAIN_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a domain has at most %d letters, '%s' has more".formatted(DOMAIN_BYTES_MAX, domain));
    }
  }

  /** The largest UDP answer that the client of {@code question} accepts. */
  static int datagramBytes(Message question) {
    OPTRecord options = question.getOPT();
    return options == null
        ? DATAGRAM_BYTES
        : Math.clamp(options.getPayloadSize(), DATAGRAM_BYTES, PAYLOAD_BYTES_MAX);
  }

  /** Answers {@code question} in the state {@code seen}. */
  Message answer(Message question, Catalog seen) {
    Message answer = new Message(question.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setOpcode(question.getHeader().getOpcode());
    if (question.getHeader().getFlag(Flags.RD)) {
      answer.getHeader().setFlag(Flags.RD);
    }
    if (question.getOPT() != null) {
      answer.addRecord(new OPTRecord(PAYLOAD_BYTES_MAX, 0, 0), Section.ADDITIONAL);
    }
    Record asked = question.getQuestion();
    if (question.getHeader().getOpcode() != Opcode.QUERY) {
      answer.getHeader().setRcode(Rcode.NOTIMP);
    } else if (asked == null) {
      answer.getHeader().setRcode(Rcode.FORMERR);
    } else {
      answer.addRecord(asked, Section.QUESTION);
      answer(asked, answer, seen);
    }
    return answer;
  }

  private void answer(Record asked, Message answer, Catalog seen) {
    if (!asked.getName().subdomain(domain)) {
      answer.getHeader().setRcode(Rcode.REFUSED);
      return;
    }
    answer.getHeader().setFlag(Flags.AA);
    Optional<List<Reached>> found = find(asked.getName(), seen);
    if (found.isEmpty() && !asked.getName().equals(domain)) {
      answer.getHeader().setRcode(Rcode.NXDOMAIN);
    }
    List<Reached> reached = new ArrayList<>(found.orElse(List.of()));
    if (!reached.isEmpty()) {
      // Rotates the answers, for clients that always take the first one.
      Collections.rotate(reached, answer.getHeader().getID());
    }
    if (asked.getType() == Type.SRV) {
      reached.removeIf(each -> each.port() == 0);
      reached.forEach(each -> answer.addRecord(each.service(asked.getName()), Section.ANSWER));
      addresses(reached).forEach(each -> answer.addRecord(each, Section.ADDITIONAL));
    } else {
      addresses(reached.stream().map(each -> each.as(asked.getName())).toList()).stream()
          .filter(each -> each.getType() == asked.getType())
          .forEach(each -> answer.addRecord(each, Section.ANSWER));
    }
    if (answer.getSection(Section.ANSWER).isEmpty()) {
      answer.addRecord(authority(seen), Section.AUTHORITY);
    }
  }

  /**
   * A target with its own DNS name.
   *
   * @param name {@code TASK.SERVICE.CLUSTER.DOMAIN}; HAProxy confuses targets that share a name
   */
  private record Reached(Name name, InetAddress address, int port) {
    private Reached as(Name other) {
      return new Reached(other, address, port);
    }

    private Record service(Name service) {
      return new SRVRecord(service, DClass.IN, TTL_SECONDS, 0, 1, port, name);
    }

    private Record record() {
      return address instanceof Inet4Address
          ? new ARecord(name, DClass.IN, TTL_SECONDS, address)
          : new AAAARecord(name, DClass.IN, TTL_SECONDS, address);
    }
  }

  /** The SOA record, which says how long a negative answer may be cached (RFC 2308). */
  private Record authority(Catalog seen) {
    long serial = seen.order() & SERIAL_MASK;
    return new SOARecord(
        domain,
        DClass.IN,
        TTL_SECONDS,
        domain,
        domain,
        serial,
        TTL_SECONDS,
        TTL_SECONDS,
        TTL_SECONDS,
        TTL_SECONDS);
  }

  /** One record for each address. */
  private static List<Record> addresses(List<Reached> reached) {
    return reached.stream().map(Reached::record).distinct().toList();
  }

  /** Finds the targets of a name; empty if there is no such name. */
  private Optional<List<Reached>> find(Name name, Catalog seen) {
    List<String> labels = new ArrayList<>();
    for (int i = 0; i < name.labels() - domain.labels(); i++) {
      labels.add(name.getLabelString(i));
    }
    if (labels.size() < 2) {
      return Optional.empty();
    }
    String cluster = labels.removeLast();
    String service = labels.removeLast();
    boolean isWhole = labels.isEmpty() || (labels.size() == 2 && labels.getFirst().startsWith("_"));
    List<Service> named = seen.servicesNamed(cluster, service).toList();
    if (named.size() != 1) {
      // If several services match, none is returned, as it could be the wrong one.
      return Optional.empty();
    }
    String port =
        isWhole && !labels.isEmpty() ? labels.getFirst().substring(1).toLowerCase(Locale.ROOT) : "";
    Name whole = new Name(name, labels.size());
    Optional<List<Reached>> all = Optional.of(reached(whole, seen.targets(named.getFirst()), port));
    if (isWhole) {
      return all;
    }
    return all.map(list -> list.stream().filter(each -> each.name().equals(name)).toList())
        .filter(list -> !list.isEmpty());
  }

  /**
   * The targets that get requests, ordered by task.
   *
   * @param port the name of a port; if no target has it, each gives its first port
   */
  private static List<Reached> reached(Name service, List<Target> targets, String port) {
    boolean isNamed = targets.stream().anyMatch(target -> target.ports().containsKey(port));
    return targets.stream()
        .filter(Target::isRegistered)
        .filter(target -> !isNamed || target.ports().isEmpty() || target.ports().containsKey(port))
        .map(target ->
            new Reached(
                within(target.task(), service),
                InetAddress.ofLiteral(target.address()),
                target.ports().getOrDefault(port, target.port())))
        .toList();
  }

  private static Name within(String label, Name name) {
    try {
      return Name.fromString(label, name);
    } catch (TextParseException tooLong) {
      throw new IllegalStateException("the domain leaves room for every name", tooLong);
    }
  }
}
