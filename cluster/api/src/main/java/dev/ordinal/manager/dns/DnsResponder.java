package dev.ordinal.manager.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Turns a query into its answer: the header, EDNS (RFC 6891), errors and truncation. */
public record DnsResponder(Zone zone) {
  /** The largest datagram. HAProxy asks for this size, and does not retry over TCP. */
  public static final int PAYLOAD_BYTES_MAX = 8_192;

  private static final Logger LOG = LoggerFactory.getLogger(DnsResponder.class);

  /** The size of UDP answers without EDNS (RFC 1035, section 4.2.1). */
  private static final int DATAGRAM_BYTES = 512;

  /** The header has the low bits of a response code, the OPT record the others. */
  private static final int HEADER_RCODE_BITS = 4;

  /** Knows the names. */
  public interface Zone {
    /** Returns {@code answer} with its records, or another answer to the valid {@code query}. */
    Message answer(Message query, Message answer, Supplier<InetAddress> own);
  }

  /** How a query has come. */
  public enum Transport {
    UDP,
    TCP
  }

  /**
   * Answers a query.
   *
   * @param own returns the address at which the client reaches this server
   * @return empty for what has no header, and for an answer: two servers would never stop
   */
  public Optional<byte[]> answer(byte[] bytes, Transport transport, Supplier<InetAddress> own) {
    Header header;
    try {
      header = new Header(bytes);
    } catch (IOException tooShort) {
      return Optional.empty();
    }
    if (header.getFlag(Flags.QR)) {
      return Optional.empty();
    }
    Message query;
    try {
      query = new Message(bytes);
    } catch (IOException | RuntimeException malformed) {
      return Optional.of(reply(header, Rcode.FORMERR).toWire());
    }
    return Optional.of(answer(query, own).toWire(bytesMax(query, transport)));
  }

  private static int bytesMax(Message query, Transport transport) {
    OPTRecord options = query.getOPT();
    if (transport == Transport.TCP) {
      return Message.MAXLENGTH;
    }
    return options == null
        ? DATAGRAM_BYTES
        : Math.clamp(options.getPayloadSize(), DATAGRAM_BYTES, PAYLOAD_BYTES_MAX);
  }

  private Message answer(Message query, Supplier<InetAddress> own) {
    int error = error(query);
    Message answer = reply(query, error);
    if (error != Rcode.NOERROR) {
      return answer;
    }
    try {
      return zone.answer(query, answer, own);
    } catch (RuntimeException failure) {
      LOG.atDebug().setCause(failure).log("a query has failed");
      return reply(query, Rcode.SERVFAIL);
    }
  }

  private static int error(Message query) {
    OPTRecord options = query.getOPT();
    long optRecords =
        query.getSection(Section.ADDITIONAL).stream()
            .filter(each -> each.getType() == Type.OPT)
            .count();
    if (optRecords > 1 || (options != null && !options.getName().equals(Name.root))) {
      return Rcode.FORMERR;
    } else if (options != null && options.getVersion() != 0) {
      return Rcode.BADVERS;
    } else if (query.getHeader().getOpcode() != Opcode.QUERY) {
      return Rcode.NOTIMP;
    }
    return query.getSection(Section.QUESTION).size() == 1 ? Rcode.NOERROR : Rcode.FORMERR;
  }

  /** An answer without records, but for the question and the OPT record. */
  private static Message reply(Message query, int rcode) {
    Message answer = reply(query.getHeader(), rcode & ((1 << HEADER_RCODE_BITS) - 1));
    if (query.getSection(Section.QUESTION).size() == 1) {
      answer.addRecord(query.getQuestion(), Section.QUESTION);
    }
    OPTRecord options = query.getOPT();
    if (options != null) {
      int flags = options.getFlags() & ExtendedFlags.DO;
      answer.addRecord(
          new OPTRecord(PAYLOAD_BYTES_MAX, rcode >> HEADER_RCODE_BITS, 0, flags),
          Section.ADDITIONAL);
    }
    return answer;
  }

  private static Message reply(Header query, int rcode) {
    Message answer = new Message(query.getID());
    Header header = answer.getHeader();
    header.setFlag(Flags.QR);
    header.setOpcode(query.getOpcode());
    header.setRcode(rcode);
    IntStream.of(Flags.RD, Flags.CD).filter(query::getFlag).forEach(header::setFlag);
    return answer;
  }
}
