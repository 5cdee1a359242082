package io.skep.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/// JSON whose numbers keep all their digits, and whose texts may be as long as a model.
public final class Json {
  public static final ObjectMapper MAPPER =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(256 << 20).build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

  private Json() {}

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  /// The JSON of the views, as an array.
  public static ArrayNode array(List<? extends View> views) {
    return MAPPER.createArrayNode().addAll(views.stream().map(View::json).toList());
  }

  /// The text of a value; empty for a null or missing node.
  public static String text(JsonNode value) {
    return value.asText("");
  }

  /// The items of an array; empty for a null or missing node.
  public static <T> List<T> list(JsonNode array, Function<JsonNode, T> reader) {
    return StreamSupport.stream(array.spliterator(), false).map(reader).toList();
  }

  /// The members of an object, in their order; empty for a null or missing node.
  public static <T> Map<String, T> map(JsonNode object, Function<JsonNode, T> reader) {
    var members = new LinkedHashMap<String, T>();
    object.properties().forEach(each -> members.put(each.getKey(), reader.apply(each.getValue())));
    return members;
  }
}
