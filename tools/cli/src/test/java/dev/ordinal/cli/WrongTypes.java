package dev.ordinal.cli;

import dev.ordinal.terminal.JsonInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces each value of a valid JSON document with values of every other type. */
public final class WrongTypes {
  private final long seed = Long.getLong("ordinal.seed", 1);
  private final Random random = new Random(seed);
  private final List<Variant> variants = new ArrayList<>();
  private final JsonNode document;

  /** A document that has {@code value} at {@code path}. */
  public record Variant(String path, JsonNode value, String json, long seed) {
    /** The value as a message about a file names it. */
    public String shown() {
      if (value.isContainer()) {
        return value.isArray() ? "a list" : "an object";
      }
      return value.toString();
    }

    @Override
    public String toString() {
      return "%s = %s with -Dordinal.seed=%d".formatted(path, value, seed);
    }
  }

  private WrongTypes(String json) {
    this.document = parse(json);
  }

  /** {@code json} may have single quotes. */
  public static List<Variant> of(String json) {
    WrongTypes all = new WrongTypes(json);
    all.varyInside(all.document, "");
    return all.variants;
  }

  private static JsonNode parse(String json) {
    return JsonInput.tree(json.replace('\'', '"'));
  }

  private void varyInside(JsonNode parent, String path) {
    if (parent instanceof ObjectNode object) {
      for (String name : List.copyOf(object.propertyNames())) {
        String field = path.isEmpty() ? name : path + "." + name;
        vary(object.get(name), field, value -> object.set(name, value));
      }
    } else if (parent instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        int index = i;
        vary(array.get(index), path + "[" + index + "]", value -> array.set(index, value));
      }
    }
  }

  private void vary(JsonNode right, String path, Consumer<JsonNode> set) {
    int number = random.nextInt(100);
    String values =
        "[null,true,false,0,1,%d,%<d.0,%<d.5,'',' ','%<d','true','null',[],[%<d],{}]"
            .formatted(number);
    for (JsonNode wrong : parse(values)) {
      if (wrong.getNodeType() != right.getNodeType() || wrong.isFloatingPointNumber()) {
        set.accept(wrong);
        variants.add(new Variant(path, wrong, document.toString(), seed));
      }
    }
    set.accept(right);
    varyInside(right, path);
  }
}
