package dev.ordinal.server.rpc.place;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.codec.ElementLimits;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Call;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.request.Request;
import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.Demand;
import dev.ordinal.proto.store.v1.LabelPool;
import dev.ordinal.proto.store.v1.MachineList;
import dev.ordinal.proto.store.v1.Needs;
import dev.ordinal.proto.store.v1.Opening;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.PlaceCall;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.PlaceTask;
import dev.ordinal.proto.store.v1.Placement;
import dev.ordinal.proto.store.v1.Reallocate;
import dev.ordinal.proto.store.v1.Withdrawal;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.TransactionNeeds;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.read.ReadQuery;
import java.util.List;
import java.util.TreeSet;

/** Reads the frames of streams, checks their callers' rights, and passes them on to the placer. */
final class Intake {
  private static final int PREFIXES_MAX = 16;

  /** A smaller frame cannot have too many parts. */
  private static final int UNCOUNTED_BYTES = 256 << 10;

  private static final ElementLimits PARTS =
      new ElementLimits(
          PlaceFrame.getDescriptor(),
          List.of(
              ElementLimits.Rule.of(
                  "calls, tasks, demands, guards and operations of a frame",
                  1 << 17,
                  PlaceFrame.getDescriptor().findFieldByName("calls"),
                  PlaceFrame.getDescriptor().findFieldByName("withdrawals"),
                  PlaceCall.getDescriptor().findFieldByName("tasks"),
                  PlaceAnswer.getDescriptor().findFieldByName("placements"),
                  Needs.getDescriptor().findFieldByName("also"),
                  Needs.getDescriptor().findFieldByName("on_machine"),
                  Alternative.getDescriptor().findFieldByName("guards"),
                  Alternative.getDescriptor().findFieldByName("operations"),
                  Allocate.getDescriptor().findFieldByName("demands"),
                  Reallocate.getDescriptor().findFieldByName("demands"),
                  LabelPool.getDescriptor().findFieldByName("labels")),
              ElementLimits.Rule.of(
                  "keys of pools in a frame",
                  1 << 19,
                  Opening.getDescriptor().findFieldByName("prefixes"),
                  PlaceTask.getDescriptor().findFieldByName("preferred"),
                  MachineList.getDescriptor().findFieldByName("keys"),
                  Demand.getDescriptor().findFieldByName("pools"),
                  Placement.getDescriptor().findFieldByName("pools"))));

  private final Placer placer;
  private final Authorizer access;
  private final NamedLeases leases;
  private final CallDecoder decoder = new CallDecoder();

  Intake(Placer placer, Authorizer access, NamedLeases leases) {
    this.leases = leases;
    this.placer = placer;
    this.access = access;
  }

  /**
   * Takes the next frame of {@code stream}, and returns the number of its calls. Throws {@link
   * RequestFailure} if the stream must end.
   */
  int take(PlaceStream stream) {
    PlaceFrame frame = parse(stream.takeFrame());
    Client client = stream.client;
    if (frame.hasOpening() != (client == null)) {
      throw Errors.malformed(
          "the first frame of a stream needs an opening, and no other may have one");
    }
    if (client == null) {
      stream.client = open(stream, frame.getOpening());
      // Its calls must wait until the placer has looked for their earlier placements.
      stream.returnFrame(frame.toBuilder().clearOpening().build().toByteArray());
      return 0;
    }
    for (PlaceCall call : frame.getCallsList()) {
      submit(stream, client, call);
    }
    for (Withdrawal withdrawal : frame.getWithdrawalsList()) {
      if (withdrawal.hasUndo()) {
        placer.undo(client, CallDecoder.placed(withdrawal));
      } else {
        placer.withdraw(client, withdrawal.getId());
      }
    }
    return frame.getCallsCount();
  }

  private static PlaceFrame parse(byte[] bytes) {
    try {
      Limits.Breach breach = bytes.length > UNCOUNTED_BYTES ? PARTS.breach(bytes) : null;
      if (breach != null) {
        throw Errors.limit(breach.what(), breach.value(), breach.allowed());
      }
      return PlaceFrame.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw Errors.malformed("not an encoded PlaceFrame");
    }
  }

  private Client open(PlaceStream stream, Opening opening) {
    if (opening.getPrefixesCount() == 0) {
      throw Errors.malformed("a placer needs at least one prefix of machines, such as node/");
    }
    if (opening.getPrefixesCount() > PREFIXES_MAX) {
      throw Errors.limit("prefixes of a placer", opening.getPrefixesCount(), PREFIXES_MAX);
    }
    if (opening.getAnsweredThrough() < 0 || opening.getResentThrough() < 0) {
      throw Errors.malformed("answered_through and resent_through must be below 2^63");
    }
    List<Key> prefixes = opening.getPrefixesList().stream().map(ReadQuery::key).toList();
    List<RequiredRight> rights = CallRights.ofMachines(prefixes);
    access.requireRights(stream.credentials.call(), new TransactionNeeds(rights, new TreeSet<>()));
    stream.dependOn(rights);
    Principal who = stream.credentials.who();
    return placer.open(
        new Client.Name(opening.getClient(), who.isNobody() ? "" : who.name()),
        stream.credentials,
        prefixes,
        new Placer.Return(opening.getAnsweredThrough(), opening.getResentThrough()));
  }

  private void submit(PlaceStream stream, Client client, PlaceCall call) {
    try {
      Request request = decoder.decode(call, stream.lists);
      CallRights.requireNoStoreKeys(request, client.prefixes());
      if (access.isEnforced()) {
        access.requireRights(stream.credentials.call(), CallRights.of(request, client.prefixes()));
      }
      Answer ended = leases.check(call.getId(), request);
      if (ended == null) {
        placer.submit(client, call.getId(), request);
      } else {
        placer.reject(client, ended);
      }
    } catch (IllegalArgumentException e) {
      placer.reject(
          client, Answer.of(call.getId(), Answer.Status.INVALID, String.valueOf(e.getMessage())));
    } catch (RequestFailure failure) {
      if (access.needsRenewal(stream.credentials.who())) {
        throw failure;
      }
      placer.reject(client, Answer.of(call.getId(), statusOf(failure), failure.getMessage()));
    }
  }

  /** Ends the calls that reserve what their caller may no longer take. */
  void checkAgain(Client client) {
    for (Call call : List.copyOf(client.calls())) {
      try {
        if (!client.isClosed() && call.request().waits().reservations() != null) {
          access.requireRights(
              Credentials.of(client).call(), CallRights.of(call.request(), client.prefixes()));
        }
      } catch (RequestFailure failure) {
        if (!access.needsRenewal(Credentials.of(client).who())) {
          placer.reject(client, Answer.of(call.id(), statusOf(failure), failure.getMessage()));
        }
      }
    }
  }

  static Answer.Status statusOf(RequestFailure failure) {
    return switch (failure.code()) {
      case PERMISSION_DENIED, UNAUTHENTICATED -> Answer.Status.DENIED;
      case RESOURCE_EXHAUSTED, UNAVAILABLE -> Answer.Status.OVERLOADED;
      default -> Answer.Status.INVALID;
    };
  }
}
