package dev.ordinal.journal.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.ordinal.journal.transaction.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the elements of repeated fields. They are counted in the encoded message before it is
 * parsed, because two bytes on the wire can become a hundred in memory.
 */
public final class ElementLimits {
  /** The nesting at which protobuf's parser gives up too. */
  private static final int DEPTH_MAX = 100;

  private final List<Rule> rules;
  private final List<@Nullable Field> root;

  /**
   * Allows {@code allowed} elements in all {@code fields} together, at any depth of the message.
   *
   * @param what names the elements in error messages
   * @param fields repeated fields of messages, bytes, strings or varints
   */
  public record Rule(String what, long allowed, List<FieldDescriptor> fields) {
    public Rule {
      fields = List.copyOf(fields);
    }

    public static Rule of(String what, long allowed, FieldDescriptor... fields) {
      return new Rule(what, allowed, List.of(fields));
    }
  }

  /**
   * How to count one field.
   *
   * @param rule the index of the rule that it counts for; negative: none
   * @param packed whether it is a packed list of varints
   * @param inside the fields of its message, indexed like {@link #root}; empty if none is counted
   */
  private record Field(int rule, boolean packed, List<@Nullable Field> inside) {}

  /** Applies {@code rules} to {@code message}. */
  public ElementLimits(Descriptor message, List<Rule> rules) {
    this.rules = List.copyOf(rules);
    this.root = fields(message, new HashMap<>());
  }

  /** Whether no rule applies to the message. */
  public boolean isEmpty() {
    return root.isEmpty();
  }

  /**
   * Indexed by wire tag; null for fields that are not counted.
   *
   * @param known the result for each message so far, which lets a message contain itself
   */
  private List<@Nullable Field> fields(
      Descriptor message, Map<Descriptor, List<@Nullable Field>> known) {
    List<@Nullable Field> fields = known.get(message);
    if (fields != null) {
      return fields;
    }
    fields = new ArrayList<>();
    known.put(message, fields);
    for (FieldDescriptor field : message.getFields()) {
      int rule = rule(field);
      boolean countsInside = countsInside(field, new HashSet<>());
      if (rule >= 0 || countsInside) {
        List<@Nullable Field> inside =
            countsInside ? fields(field.getMessageType(), known) : List.of();
        int tag = field.getNumber() << 3;
        put(fields, tag | field.getLiteType().getWireType(), new Field(rule, false, inside));
        if (field.isPackable()) {
          put(fields, tag | WireFormat.WIRETYPE_LENGTH_DELIMITED, new Field(rule, true, inside));
        }
      }
    }
    return fields;
  }

  /** Whether {@code field} is a message in which a rule applies, at any depth. */
  private boolean countsInside(FieldDescriptor field, Set<Descriptor> visited) {
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
        && visited.add(field.getMessageType())
        && field.getMessageType().getFields().stream()
            .anyMatch(inner -> rule(inner) >= 0 || countsInside(inner, visited));
  }

  private static void put(List<@Nullable Field> fields, int tag, Field field) {
    while (fields.size() <= tag) {
      fields.add(null);
    }
    fields.set(tag, field);
  }

  private int rule(FieldDescriptor field) {
    for (int i = 0; i < rules.size(); i++) {
      if (rules.get(i).fields().contains(field)) {
        return i;
      }
    }
    return -1;
  }

  /**
   * The first rule that the encoded {@code message} breaks; null if there is none.
   *
   * @throws InvalidProtocolBufferException if it is no encoded message
   */
  public Limits.@Nullable Breach breach(byte[] message) throws InvalidProtocolBufferException {
    long[] counts = new long[rules.size()];
    try {
      count(CodedInputStream.newInstance(message), root, counts, 0);
    } catch (InvalidProtocolBufferException e) {
      throw e;
    } catch (IOException e) {
      throw new InvalidProtocolBufferException(e);
    }
    for (int i = 0; i < counts.length; i++) {
      Rule rule = rules.get(i);
      if (counts[i] > rule.allowed()) {
        return new Limits.Breach(rule.what(), counts[i], rule.allowed());
      }
    }
    return null;
  }

  private static void count(
      CodedInputStream in, List<@Nullable Field> fields, long[] counts, int depth)
      throws IOException {
    if (depth > DEPTH_MAX) {
      throw new InvalidProtocolBufferException("messages are nested too deep");
    }
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      Field field = tag > 0 && tag < fields.size() ? fields.get(tag) : null;
      if (field == null) {
        if (!in.skipField(tag)) {
          throw new InvalidProtocolBufferException("end-group tag without a start-group tag");
        }
      } else if (field.packed) {
        counts[field.rule] += numbers(in);
      } else {
        if (field.rule >= 0) {
          counts[field.rule]++;
        }
        if (field.inside.isEmpty()) {
          in.skipField(tag);
        } else {
          int outer = in.pushLimit(in.readRawVarint32());
          count(in, field.inside, counts, depth + 1);
          in.popLimit(outer);
        }
      }
    }
  }

  private static long numbers(CodedInputStream in) throws IOException {
    int outer = in.pushLimit(in.readRawVarint32());
    long numbers = 0;
    while (!in.isAtEnd()) {
      in.readRawVarint64();
      numbers++;
    }
    in.popLimit(outer);
    return numbers;
  }
}
