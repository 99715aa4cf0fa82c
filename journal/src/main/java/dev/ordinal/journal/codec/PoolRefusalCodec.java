package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.outcome.UnmetDemand;
import dev.ordinal.journal.transaction.Key;

/** The fields of a refusal that a pool has caused. */
final class PoolRefusalCodec {
  /** What the protocol puts before the name of a {@link PoolProblem}. */
  private static final String POOL_PREFIX = "POOL_";

  private PoolRefusalCodec() {}

  static void write(Refusal.OnPool refusal, dev.ordinal.proto.store.v1.Refusal.Builder message) {
    message
        .setKey(bytes(refusal.key()))
        .setPoolProblem(
            dev.ordinal.proto.store.v1.PoolProblem.valueOf(POOL_PREFIX + refusal.problem().name()))
        .setDimension(refusal.dimension())
        .setShortfall(refusal.shortfall())
        .setPresent(refusal.present());
    refusal.holders().forEach(row -> message.addHolders(bytes(row)));
    UnmetDemand unmet = refusal.unmet();
    if (unmet != null) {
      message
          .getUnmetBuilder()
          .setRow(bytes(unmet.row()))
          .setDemand(unmet.demand())
          .setAlternative(unmet.alternative())
          .setExhausted(unmet.failed().exhausted())
          .setClosed(unmet.failed().closed())
          .setMissing(unmet.failed().missing())
          .setTaken(unmet.taken());
      writeCapacityDetails(unmet, message.getUnmetBuilder());
    }
  }

  private static void writeCapacityDetails(
      UnmetDemand unmet, dev.ordinal.proto.store.v1.UnmetDemand.Builder message) {
    if (unmet.failed().tooSmall() + unmet.failed().reserved() > 0) {
      message.setTooSmall(unmet.failed().tooSmall()).setReserved(unmet.failed().reserved());
    }
    if (unmet.lack() instanceof UnmetDemand.Lack(long needed, long capacity, boolean isReserved)) {
      message.getLackBuilder().setNeeded(needed).setCapacity(capacity).setReserved(isReserved);
    }
  }

  static Refusal.OnPool read(dev.ordinal.proto.store.v1.Refusal message) {
    return new Refusal.OnPool(
        key(message.getKey()),
        PoolProblem.valueOf(message.getPoolProblem().name().replace(POOL_PREFIX, "")),
        message.getDimension(),
        message.getShortfall(),
        message.getPresent(),
        message.hasUnmet() ? read(message.getUnmet()) : null,
        message.getHoldersList().stream().map(PoolRefusalCodec::key).toList());
  }

  private static UnmetDemand read(dev.ordinal.proto.store.v1.UnmetDemand message) {
    var lack = message.getLack();
    return new UnmetDemand(
        key(message.getRow()),
        message.getDemand(),
        message.getAlternative(),
        new UnmetDemand.Candidates(
            message.getExhausted(),
            message.getClosed(),
            message.getMissing(),
            message.getTooSmall(),
            message.getReserved()),
        message.getTaken(),
        message.hasLack()
            ? new UnmetDemand.Lack(lack.getNeeded(), lack.getCapacity(), lack.getReserved())
            : null);
  }

  private static ByteString bytes(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.bytes());
  }

  private static Key key(ByteString bytes) {
    return Key.wrap(bytes.toByteArray());
  }
}
