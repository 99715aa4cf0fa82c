package dev.ordinal.journal.codec;

import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Record;

/** Field numbers of an encoded record, for code that looks into one without decoding it. */
public final class RecordFields {
  public static final int EFFECTS = Record.EFFECTS_FIELD_NUMBER;
  public static final int EFFECT_KEY = Effect.KEY_FIELD_NUMBER;
  public static final int EFFECT_VALUE = Effect.VALUE_FIELD_NUMBER;
  public static final int EFFECT_DELETED = Effect.DELETED_FIELD_NUMBER;
  public static final int EFFECT_PRIOR_ORDER = Effect.PRIOR_ORDER_FIELD_NUMBER;

  public static final int EFFECT_IS_POOL = Effect.IS_POOL_FIELD_NUMBER;

  private RecordFields() {}
}
