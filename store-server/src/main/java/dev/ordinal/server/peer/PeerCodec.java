package dev.ordinal.server.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Nonce;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.proto.peer.v1.Accept;
import dev.ordinal.proto.peer.v1.Accepted;
import dev.ordinal.proto.peer.v1.Behind;
import dev.ordinal.proto.peer.v1.CatchUp;
import dev.ordinal.proto.peer.v1.Closed;
import dev.ordinal.proto.peer.v1.Commit;
import dev.ordinal.proto.peer.v1.Heartbeat;
import dev.ordinal.proto.peer.v1.HeartbeatReply;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.Prepare;
import dev.ordinal.proto.peer.v1.Probe;
import dev.ordinal.proto.peer.v1.ProbeReply;
import dev.ordinal.proto.peer.v1.Promise;
import dev.ordinal.proto.peer.v1.ReadAnswer;
import dev.ordinal.proto.peer.v1.ReadQuestion;
import dev.ordinal.proto.peer.v1.Reject;
import dev.ordinal.proto.peer.v1.Report;
import dev.ordinal.proto.peer.v1.Resigned;
import dev.ordinal.proto.peer.v1.Sync;
import dev.ordinal.proto.peer.v1.Transfer;
import dev.ordinal.proto.peer.v1.Want;
import dev.ordinal.server.wire.OwnedBytes;
import java.util.List;

/** Converts consensus messages to protobuf frames and back, without loss. */
final class PeerCodec {
  private PeerCodec() {}

  static PeerFrame.Builder encode(Message message) {
    PeerFrame.Builder frame = PeerFrame.newBuilder();
    switch (message) {
      case Message.Probe probe ->
          frame.setProbe(
              Probe.newBuilder().setConfiguration(probe.configuration()).setRound(probe.round()));
      case Message.ProbeReply reply -> frame.setProbeReply(encode(reply));
      case Message.Prepare prepare -> frame.setPrepare(encode(prepare));
      case Message.Promise promise -> frame.setPromise(encode(promise));
      case Message.Reject(Ballot ballot, Ballot promised) ->
          frame.getRejectBuilder().setBallot(encode(ballot)).setPromised(encode(promised));
      case Message.Sync sync -> frame.setSync(encode(sync));
      case Message.Accept accept -> frame.setAccept(encode(accept));
      case Message.Accepted accepted -> frame.setAccepted(encode(accepted));
      case Message.Heartbeat heartbeat -> frame.setHeartbeat(encode(heartbeat));
      case Message.HeartbeatReply reply -> frame.setHeartbeatReply(encode(reply));
      case Message.Want want -> frame.setWant(encode(want));
      case Message.CatchUp catchUp -> frame.setCatchUp(encode(catchUp));
      case Message.Transfer(Ballot ballot, long length) ->
          frame.getTransferBuilder().setBallot(encode(ballot)).setLength(length);
      case Message.Behind behind -> frame.setBehind(encode(behind));
      case Message.Commit(Ballot ballot, long leaderDecided) ->
          frame.getCommitBuilder().setBallot(encode(ballot)).setCommit(leaderDecided);
      case Message.Resigned resigned ->
          frame.setResigned(Resigned.newBuilder().setBallot(encode(resigned.ballot())));
      case Message.Report report -> frame.setReport(encode(report));
      case Message.Closed closed ->
          frame.setClosed(
              Closed.newBuilder().setSuccessor(closed.successor()).setDecided(closed.decided()));
      case Message.ReadQuestion(Nonce nonce) ->
          frame.setReadQuestion(ReadQuestion.newBuilder().setNonce(encode(nonce)));
      case Message.ReadAnswer answer -> frame.setReadAnswer(encode(answer));
    }
    return frame;
  }

  /** Throws {@link IllegalArgumentException} if {@code frame} is not a consensus message. */
  static Message decode(PeerFrame frame) {
    return switch (frame.getKindCase()) {
      case PROBE ->
          new Message.Probe(frame.getProbe().getConfiguration(), frame.getProbe().getRound());
      case PROBE_REPLY -> decode(frame.getProbeReply());
      case PREPARE -> decode(frame.getPrepare());
      case PROMISE -> decode(frame.getPromise());
      case REJECT -> decode(frame.getReject());
      case SYNC -> decode(frame.getSync());
      case ACCEPT -> decode(frame.getAccept());
      case ACCEPTED -> decode(frame.getAccepted());
      case HEARTBEAT -> decode(frame.getHeartbeat());
      case HEARTBEAT_REPLY -> decode(frame.getHeartbeatReply());
      case WANT -> decode(frame.getWant());
      case CATCH_UP -> decode(frame.getCatchUp());
      case TRANSFER -> decode(frame.getTransfer());
      case BEHIND -> decode(frame.getBehind());
      case COMMIT -> decode(frame.getCommit());
      case RESIGNED -> new Message.Resigned(decode(frame.getResigned().getBallot()));
      case REPORT -> decode(frame.getReport());
      case CLOSED ->
          new Message.Closed(frame.getClosed().getSuccessor(), frame.getClosed().getDecided());
      case READ_QUESTION -> new Message.ReadQuestion(decode(frame.getReadQuestion().getNonce()));
      case READ_ANSWER -> decode(frame.getReadAnswer());
      case HELLO -> throw new IllegalArgumentException("a second hello");
      case STATE_DIGEST, DISK_REPORT, PULSE ->
          throw new IllegalArgumentException("a frame that is not a consensus message");
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("a message type that this version does not know");
    };
  }

  private static ProbeReply.Builder encode(Message.ProbeReply reply) {
    return ProbeReply.newBuilder()
        .setConfiguration(reply.configuration())
        .setRound(reply.round())
        .setGranted(reply.granted())
        .setPromised(encode(reply.promised()));
  }

  private static Message decode(ProbeReply reply) {
    return new Message.ProbeReply(
        reply.getConfiguration(),
        reply.getRound(),
        reply.getGranted(),
        decode(reply.getPromised()));
  }

  private static Prepare.Builder encode(Message.Prepare prepare) {
    return Prepare.newBuilder()
        .setBallot(encode(prepare.ballot()))
        .setDecided(prepare.decided())
        .setPredecessor(encode(prepare.predecessor()));
  }

  private static Message decode(Prepare prepare) {
    return new Message.Prepare(
        decode(prepare.getBallot()), prepare.getDecided(), decode(prepare.getPredecessor()));
  }

  private static Promise.Builder encode(Message.Promise promise) {
    return Promise.newBuilder()
        .setBallot(encode(promise.ballot()))
        .setAccepted(encode(promise.accepted()))
        .setDecided(promise.decided())
        .addAllTail(encode(promise.tail()));
  }

  private static Message decode(Promise promise) {
    return new Message.Promise(
        decode(promise.getBallot()),
        decode(promise.getAccepted()),
        promise.getDecided(),
        decode(promise.getTailList()));
  }

  private static Message decode(Reject reject) {
    return new Message.Reject(decode(reject.getBallot()), decode(reject.getPromised()));
  }

  private static Sync.Builder encode(Message.Sync sync) {
    return Sync.newBuilder()
        .setBallot(encode(sync.ballot()))
        .setDecided(sync.decided())
        .setDecidedHash(encode(sync.decidedHash()))
        .addAllEntries(encode(sync.entries()))
        .setCommit(sync.leaderDecided());
  }

  private static Message decode(Sync sync) {
    return new Message.Sync(
        decode(sync.getBallot()),
        sync.getDecided(),
        EntryHash.of(sync.getDecidedHash().toByteArray()),
        decode(sync.getEntriesList()),
        sync.getCommit());
  }

  private static Want.Builder encode(Message.Want want) {
    return Want.newBuilder()
        .setDecided(want.decided())
        .setResumes(want.resumes())
        .setVotesIn(want.votesIn());
  }

  private static Message decode(Want want) {
    return new Message.Want(want.getDecided(), want.getResumes(), want.getVotesIn());
  }

  private static Report.Builder encode(Message.Report report) {
    return Report.newBuilder()
        .setBallot(encode(report.ballot()))
        .setIncarnationHigh(report.incarnation().high())
        .setIncarnationLow(report.incarnation().low())
        .setDecided(report.decided())
        .setApplied(report.applied());
  }

  private static Message decode(Report report) {
    return new Message.Report(
        decode(report.getBallot()),
        new Incarnation(report.getIncarnationHigh(), report.getIncarnationLow()),
        report.getDecided(),
        report.getApplied());
  }

  private static Accept.Builder encode(Message.Accept accept) {
    return Accept.newBuilder()
        .setBallot(encode(accept.ballot()))
        .setLogged(encode(accept.logged()))
        .setCommit(accept.leaderDecided());
  }

  private static Message decode(Accept accept) {
    return new Message.Accept(
        decode(accept.getBallot()), decode(accept.getLogged()), accept.getCommit());
  }

  private static Accepted.Builder encode(Message.Accepted accepted) {
    return Accepted.newBuilder()
        .setBallot(encode(accepted.ballot()))
        .setVerified(accepted.matched())
        .setApplied(accepted.applied());
  }

  private static Message decode(Accepted accepted) {
    return new Message.Accepted(
        decode(accepted.getBallot()), accepted.getVerified(), accepted.getApplied());
  }

  private static Heartbeat.Builder encode(Message.Heartbeat heartbeat) {
    return Heartbeat.newBuilder()
        .setBallot(encode(heartbeat.ballot()))
        .setCommit(heartbeat.leaderDecided())
        .setReadSequence(heartbeat.readSequence())
        .setSentTick(heartbeat.sentTick())
        .setHeldByAll(heartbeat.heldByAll());
  }

  private static Message decode(Heartbeat heartbeat) {
    return new Message.Heartbeat(
        decode(heartbeat.getBallot()),
        heartbeat.getCommit(),
        heartbeat.getReadSequence(),
        heartbeat.getSentTick(),
        heartbeat.getHeldByAll());
  }

  private static HeartbeatReply.Builder encode(Message.HeartbeatReply reply) {
    return HeartbeatReply.newBuilder()
        .setBallot(encode(reply.ballot()))
        .setReadSequence(reply.readSequence())
        .setSentTick(reply.sentTick())
        .setVerified(reply.matched())
        .setDecided(reply.decided())
        .setApplied(reply.applied())
        .setHeldMicros(reply.heldMicros())
        .setReceived(reply.received())
        .setReluctant(reply.reluctant());
  }

  private static Message decode(HeartbeatReply reply) {
    return new Message.HeartbeatReply(
        decode(reply.getBallot()),
        reply.getReadSequence(),
        reply.getSentTick(),
        reply.getVerified(),
        reply.getDecided(),
        reply.getApplied(),
        reply.getHeldMicros(),
        reply.hasReceived() ? reply.getReceived() : reply.getVerified(),
        reply.getReluctant());
  }

  private static Message decode(Commit commit) {
    return new Message.Commit(decode(commit.getBallot()), commit.getCommit());
  }

  private static CatchUp.Builder encode(Message.CatchUp catchUp) {
    return CatchUp.newBuilder()
        .addAllEntries(encode(catchUp.entries()))
        .setDecidedThrough(catchUp.decidedThrough());
  }

  private static Message decode(CatchUp catchUp) {
    return new Message.CatchUp(decode(catchUp.getEntriesList()), catchUp.getDecidedThrough());
  }

  private static Behind.Builder encode(Message.Behind behind) {
    return Behind.newBuilder().setSlot(behind.base().slot()).setHash(encode(behind.base().hash()));
  }

  private static Message decode(Behind behind) {
    EntryHash hash = EntryHash.of(behind.getHash().toByteArray());
    return new Message.Behind(new LogPoint(behind.getSlot(), hash));
  }

  private static Message decode(Transfer transfer) {
    return new Message.Transfer(decode(transfer.getBallot()), transfer.getLength());
  }

  private static ReadAnswer.Builder encode(Message.ReadAnswer answer) {
    return ReadAnswer.newBuilder()
        .setNonce(encode(answer.nonce()))
        .setSlot(answer.slot())
        .setReached(answer.reached());
  }

  private static Message decode(ReadAnswer answer) {
    return new Message.ReadAnswer(decode(answer.getNonce()), answer.getSlot(), answer.getReached());
  }

  private static dev.ordinal.proto.peer.v1.Nonce.Builder encode(Nonce nonce) {
    return dev.ordinal.proto.peer.v1.Nonce.newBuilder()
        .setIncarnationHigh(nonce.incarnation().high())
        .setIncarnationLow(nonce.incarnation().low())
        .setBoot(nonce.boot())
        .setCount(nonce.count());
  }

  private static Nonce decode(dev.ordinal.proto.peer.v1.Nonce nonce) {
    return new Nonce(
        new Incarnation(nonce.getIncarnationHigh(), nonce.getIncarnationLow()),
        nonce.getBoot(),
        nonce.getCount());
  }

  private static dev.ordinal.proto.peer.v1.Ballot.Builder encode(Ballot ballot) {
    return dev.ordinal.proto.peer.v1.Ballot.newBuilder()
        .setConfiguration(ballot.configuration())
        .setRound(ballot.round())
        .setNode(ballot.node());
  }

  private static Ballot decode(dev.ordinal.proto.peer.v1.Ballot ballot) {
    return new Ballot(ballot.getConfiguration(), ballot.getRound(), ballot.getNode());
  }

  private static List<dev.ordinal.proto.peer.v1.LoggedEntry> encode(List<LoggedEntry> entries) {
    return entries.stream().map(PeerCodec::encode).toList();
  }

  private static List<LoggedEntry> decode(List<dev.ordinal.proto.peer.v1.LoggedEntry> entries) {
    return entries.stream().map(PeerCodec::decode).toList();
  }

  /** The payload is not copied: it never changes. */
  private static dev.ordinal.proto.peer.v1.LoggedEntry encode(LoggedEntry logged) {
    return dev.ordinal.proto.peer.v1.LoggedEntry.newBuilder()
        .setSlot(logged.slot())
        .setKind(logged.entry().kind().code())
        .setPayload(UnsafeByteOperations.unsafeWrap(logged.entry().payload().bytes()))
        .setHash(encode(logged.hash()))
        .build();
  }

  private static LoggedEntry decode(dev.ordinal.proto.peer.v1.LoggedEntry logged) {
    Entry entry =
        new Entry(
            Entry.Kind.of(logged.getKind()), Payload.wrap(OwnedBytes.of(logged.getPayload())));
    return new LoggedEntry(logged.getSlot(), entry, EntryHash.of(logged.getHash().toByteArray()));
  }

  private static ByteString encode(EntryHash hash) {
    return ByteString.copyFrom(hash.toByteArray());
  }
}
