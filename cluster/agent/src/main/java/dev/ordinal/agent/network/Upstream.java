package dev.ordinal.agent.network;

import com.google.common.net.InetAddresses;
import dev.ordinal.agent.network.plan.NameServers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TextParseException;

/** Passes queries to the DNS servers that containers would have without the agent. Thread-safe. */
final class Upstream {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** A local server may look for a name by multicast, which takes seconds if nobody has it. */
  private static final Duration MULTICAST_PATIENCE = Duration.ofMillis(500);

  /** Further queries fail, so that dead servers leave threads for the cluster's own names. */
  private static final int QUERIES_MAX = 128;

  private final Semaphore free = new Semaphore(QUERIES_MAX);
  private final Supplier<NameServers> settings;
  private final int port;

  /** The server that answered last is asked first. */
  private volatile int preferred;

  private volatile boolean hasAnswered;

  Upstream(Supplier<NameServers> settings, int port) {
    this.settings = settings;
    this.port = port;
  }

  /** Returns the first answer that is no failure, if there is one. */
  Optional<Message> ask(Message query) {
    if (!free.tryAcquire()) {
      return Optional.empty();
    }
    try {
      NameServers known = settings.get();
      return search(query, known).or(() -> lookUp(query, known));
    } finally {
      free.release();
    }
  }

  /**
   * Whether the site lacks a name for which {@link #ask} has returned this. A failure does not
   * tell, unless no server has ever answered, as in a site without DNS.
   */
  boolean lacks(Message query, Optional<Message> answer) {
    if (answer.isEmpty()) {
      return !hasAnswered;
    } else if (isFound(answer.get())) {
      return false;
    }
    Record asked = query.getQuestion();
    return completions(asked, settings.get()).stream()
        .allMatch(full ->
            ask(Message.newQuery(asked.withName(full))).filter(each -> !isFound(each)).isPresent());
  }

  private static List<Name> completions(Record asked, NameServers known) {
    List<Name> all = new ArrayList<>();
    for (String name : isShort(asked.getName()) ? known.search() : List.<String>of()) {
      try {
        all.add(Name.fromString(asked.getName().toString(true) + "." + name, Name.root));
      } catch (TextParseException tooLong) {
        // No server can have it.
      }
    }
    return all;
  }

  /**
   * Completes a short name. Containers ask for it as it is, and musl then tries no search domain.
   */
  private Optional<Message> search(Message query, NameServers known) {
    Record asked = query.getQuestion();
    for (Name full : completions(asked, known)) {
      Optional<Message> answer = lookUp(Message.newQuery(asked.withName(full)), known);
      if (answer.isEmpty() || isFound(answer.get())) {
        return answer.map(found -> asAlias(query, full, found));
      }
    }
    return Optional.empty();
  }

  private static Message asAlias(Message query, Name full, Message found) {
    Record asked = query.getQuestion();
    Message answer = found.clone();
    answer.getHeader().setID(query.getHeader().getID());
    answer.removeAllRecords(Section.QUESTION);
    answer.removeAllRecords(Section.ANSWER);
    answer.addRecord(asked, Section.QUESTION);
    answer.addRecord(new CNAMERecord(asked.getName(), asked.getDClass(), 0, full), Section.ANSWER);
    found.getSection(Section.ANSWER).forEach(each -> answer.addRecord(each, Section.ANSWER));
    return answer;
  }

  /** A local server knows which server has a domain, so it comes first unless it may multicast. */
  private Optional<Message> lookUp(Message query, NameServers known) {
    Name name = query.getQuestion().getName();
    if (!isShort(name) && !name.canonicalize().toString().endsWith(".local.")) {
      return askLocal(known, query, PATIENCE).or(() -> askInTurn(known.servers(), query));
    }
    Optional<Message> answer = askInTurn(known.servers(), query);
    return answer
        .filter(Upstream::isFound)
        .or(() -> askLocal(known, query, MULTICAST_PATIENCE))
        .or(() -> answer);
  }

  private Optional<Message> askLocal(NameServers known, Message query, Duration patience) {
    return known.local().stream()
        .flatMap(server -> ask(server, query, patience).stream())
        .filter(local ->
            isFound(local)
                && local.getSection(Section.ANSWER).stream().noneMatch(Upstream::isLoopback))
        .findFirst();
  }

  /** The root counts as a label. */
  private static boolean isShort(Name name) {
    return name.labels() == 2;
  }

  private static boolean isFound(Message answer) {
    return answer.getRcode() == Rcode.NOERROR;
  }

  /** Such an address means the machine, but would lead a container to itself. */
  private static boolean isLoopback(Record record) {
    return (record instanceof ARecord four && four.getAddress().isLoopbackAddress())
        || (record instanceof AAAARecord six && six.getAddress().isLoopbackAddress());
  }

  private Optional<Message> askInTurn(List<String> servers, Message query) {
    int first = preferred;
    for (int step = 0; step < servers.size(); step++) {
      int index = (first + step) % servers.size();
      Optional<Message> answer = ask(servers.get(index), query, PATIENCE);
      if (answer.isPresent()) {
        preferred = index;
        hasAnswered = true;
        return answer;
      }
    }
    return Optional.empty();
  }

  private Optional<Message> ask(String server, Message query, Duration patience) {
    if (!InetAddresses.isInetAddress(server)) {
      return Optional.empty();
    }
    SimpleResolver resolver =
        new SimpleResolver(new InetSocketAddress(InetAddresses.forString(server), port));
    resolver.setTimeout(patience);
    resolver.setEDNS((OPTRecord) null);
    try {
      return Optional.of(resolver.send(query))
          .filter(
              answer -> answer.getRcode() != Rcode.SERVFAIL && answer.getRcode() != Rcode.REFUSED);
    } catch (IOException unanswered) {
      return Optional.empty();
    }
  }
}
