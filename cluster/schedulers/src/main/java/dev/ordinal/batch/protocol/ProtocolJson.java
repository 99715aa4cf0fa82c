package dev.ordinal.batch.protocol;

import com.google.common.base.Ascii;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.ordinal.terminal.JsonInput;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads and writes the messages of the protocol as JSON. */
public final class ProtocolJson {
  public static final String GET_STATE = "GetSchedulerState";
  public static final String COMMIT_PLAN = "CommitPlan";

  private static final int PROBLEM_LENGTH_MAX = 300;
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().omittingInsignificantWhitespace();

  private ProtocolJson() {}

  /** Returns one line. */
  public static String write(Message message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException("the protocol has no field of the type Any", impossible);
    }
  }

  /** Reads what a scheduler sends, or throws {@link IllegalArgumentException}. */
  public static <B extends Message.Builder> B readRequest(String json, B into) {
    return read(JsonFormat.parser(), json, into);
  }

  /** The same for what a manager sends, which may have the fields of a later release. */
  public static <B extends Message.Builder> B readAnswer(String json, B into) {
    return read(JsonFormat.parser().ignoringUnknownFields(), json, into);
  }

  private static <B extends Message.Builder> B read(JsonFormat.Parser parser, String json, B into) {
    try {
      // The parser of Protocol Buffers tolerates broken JSON and repeated fields, and does not
      // bound its nesting.
      JsonNode _ = JsonInput.tree(json);
      parser.merge(json, into);
      return into;
    } catch (JacksonException malformed) {
      throw invalid(into, malformed.getOriginalMessage());
    } catch (InvalidProtocolBufferException malformed) {
      throw invalid(into, String.valueOf(malformed.getMessage()));
    }
  }

  private static IllegalArgumentException invalid(Message.Builder type, String problem) {
    return new IllegalArgumentException(
        "this is no %s of scheduler.proto: %s"
            .formatted(
                type.getDescriptorForType().getName(),
                Ascii.truncate(problem, PROBLEM_LENGTH_MAX, "...")));
  }
}
