package dev.ordinal.server.rpc.place;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.queue.Listing;
import dev.ordinal.placer.request.Request;
import dev.ordinal.proto.store.v1.ListWaitingReply;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.Queued;
import dev.ordinal.proto.store.v1.WaitingCall;
import dev.ordinal.server.auth.Authorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Encodes what the placer says. */
final class PlaceReplies {
  /** Clients accept 4 MiB unless they are told otherwise. */
  private static final int BYTES_MAX = 512 << 10;

  private static final int TURN_BYTES = 24;

  private PlaceReplies() {}

  /** At least one reply. Only the last one moves on from {@code before} to {@code through}. */
  static List<PlaceReply> of(
      List<Answer> answers, List<Client.Turn> turns, long before, long through) {
    List<PlaceReply> all = new ArrayList<>(1);
    PlaceReply.Builder reply = PlaceReply.newBuilder();
    int bytes = 0;
    for (int i = 0; i < turns.size() + answers.size(); i++) {
      if (bytes > BYTES_MAX) {
        all.add(reply.setAnsweredThrough(before).build());
        reply.clear();
        bytes = 0;
      }
      if (i < turns.size()) {
        reply.addQueued(Queued.newBuilder().setId(turns.get(i).id()).setTurn(turns.get(i).turn()));
        bytes += TURN_BYTES;
      } else {
        PlaceAnswer answer = of(answers.get(i - turns.size()));
        reply.addAnswers(answer);
        bytes += answer.getSerializedSize();
      }
    }
    all.add(reply.setAnsweredThrough(through).build());
    return all;
  }

  private static PlaceAnswer of(Answer answer) {
    PlaceAnswer.Builder message = PlaceAnswer.newBuilder().setId(answer.id());
    if (answer.status() != Answer.Status.PLACED) {
      return message
          .setStatus(PlaceAnswer.Status.valueOf(answer.status().name()))
          .setText(answer.text())
          .build();
    }
    for (Placement placement : answer.placements()) {
      var row = dev.ordinal.proto.store.v1.Placement.newBuilder().setKey(bytes(placement.key()));
      placement.pools().forEach(pool -> row.addPools(bytes(pool)));
      message.addPlacements(row);
    }
    return message.setStatus(PlaceAnswer.Status.PLACED).setOrder(answer.order()).build();
  }

  /** Of the calls of others, {@code reader} sees only the pools that it may read. */
  static ListWaitingReply of(Listing listing, Credentials reader, Authorizer access) {
    Predicate<Key> mayRead = key -> access.mayRead(reader.call(), key);
    ListWaitingReply.Builder reply = ListWaitingReply.newBuilder().setTotal(listing.total());
    for (Listing.Entry entry : listing.entries()) {
      Request request = entry.call().request();
      Client client = entry.call().client();
      boolean seesAll =
          access.maySeeCallers(reader.call())
              || Credentials.of(client).who().name().equals(reader.who().name());
      boolean seesLack = seesAll || CallRights.pools(request, client.prefixes()).allMatch(mayRead);
      reply.addCalls(
          WaitingCall.newBuilder()
              .setKey(bytes(request.key()))
              .setTasks(request.tasks().size())
              .setPriority(request.waits().priority())
              .setPosition(entry.position())
              .setCaller(seesAll ? client.name().identity() : "")
              .setWaitedMillis(entry.waitedMillis())
              .setRemainingMillis(entry.remainingMillis())
              .setLacks(seesLack ? entry.lacks() : "capacity that you may not read")
              .addAllReserved(
                  entry.reserved().stream()
                      .filter(key -> seesAll || mayRead.test(key))
                      .map(PlaceReplies::bytes)
                      .toList()));
    }
    return reply.build();
  }

  private static ByteString bytes(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.bytes());
  }
}
