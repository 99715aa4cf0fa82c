package dev.ordinal.manager.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordinal.manager.model.Moment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** JSON mappers, which differ only in the form of times. */
public enum Times {
  /** Whole milliseconds since 1970. */
  MILLIS,
  /** Seconds since 1970, with three digits after the point. */
  SECONDS,
  /** {@code 2016-12-06T16:41:06.991Z}. */
  TEXT;

  private static final int DIGITS = 3;
  private static final DateTimeFormatter ISO =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private static final Map<Times, JsonMapper> MAPPERS = new ConcurrentHashMap<>();

  private void write(Moment moment, JsonGenerator out) {
    switch (this) {
      case MILLIS -> out.writeNumber(moment.millis());
      case SECONDS -> out.writeNumber(BigDecimal.valueOf(moment.millis(), DIGITS));
      case TEXT -> out.writeString(ISO.format(Instant.ofEpochMilli(moment.millis())));
    }
  }

  private Moment read(JsonParser in) {
    return switch (this) {
      case MILLIS -> new Moment(in.getLongValue());
      case SECONDS -> new Moment(in.getDecimalValue().movePointRight(DIGITS).longValue());
      case TEXT -> new Moment(Instant.parse(in.getString()).toEpochMilli());
    };
  }

  /** Returns the shared mapper with this form of times, which omits null values. */
  public JsonMapper mapper() {
    return MAPPERS.computeIfAbsent(this, Times::newMapper);
  }

  private JsonMapper newMapper() {
    SimpleModule moments = new SimpleModule();
    moments.addSerializer(
        Moment.class,
        new ValueSerializer<>() {
          @Override
          public void serialize(Moment moment, JsonGenerator out, SerializationContext context) {
            write(moment, out);
          }
        });
    moments.addDeserializer(
        Moment.class,
        new ValueDeserializer<>() {
          @Override
          public Moment deserialize(JsonParser in, DeserializationContext context) {
            return read(in);
          }
        });
    return JsonMapper.builder()
        .addModule(moments)
        .changeDefaultVisibility(usual -> usual.withIsGetterVisibility(Visibility.NONE))
        .changeDefaultPropertyInclusion(
            usual -> usual.withValueInclusion(JsonInclude.Include.NON_NULL))
        .changeDefaultNullHandling(usual -> usual.withContentNulls(Nulls.FAIL))
        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .build();
  }
}
