package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fails a call whose answer has a field or a type that the SDK's model lacks. The SDK would drop
 * it.
 */
final class ModelCheck implements ExecutionInterceptor {
  private static final ExecutionAttribute<JsonNode> ANSWER = new ExecutionAttribute<>("answer");

  @Override
  public Optional<InputStream> modifyHttpResponseContent(
      Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
    JsonNode answer = JsonMapper.shared().readTree(context.responseBody().orElseThrow());
    attributes.putAttribute(ANSWER, answer);
    return Optional.of(new ByteArrayInputStream(JsonMapper.shared().writeValueAsBytes(answer)));
  }

  @Override
  public void afterExecution(Context.AfterExecution context, ExecutionAttributes attributes) {
    compare("", attributes.getAttribute(ANSWER), context.response());
  }

  private static void compare(String path, JsonNode sent, @Nullable Object read) {
    switch (read) {
      case null -> throw new AssertionError(path + " is not in the model");
      case SdkPojo object ->
          sent.forEachEntry((name, value) ->
              compare(
                  path + "/" + name,
                  value,
                  object.sdkFields().stream()
                      .filter(field -> field.locationName().equals(name))
                      .findAny()
                      .map(field -> field.getValueOrDefault(object))
                      .orElse(null)));
      case List<?> list ->
          IntStream.range(0, sent.size())
              .forEach(index -> compare(path, sent.path(index), list.get(index)));
      default ->
          assertThat(sent.toString())
              .as(path)
              .isEqualTo(JsonMapper.shared().writeValueAsString(read));
    }
  }
}
