package io.skep.adapter.export.host;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.camunda.zeebe.exporter.api.context.Configuration;
import io.camunda.zeebe.exporter.api.context.StrictConfiguration;
import java.io.IOException;
import java.util.Map;
import org.slf4j.LoggerFactory;

/// An exporter's ID and arguments, as the exporter API presents them. It can bind the arguments to
/// the exporter's own configuration class.
record ExporterConfiguration(ExporterSettings settings) implements Configuration {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
          // Many configuration classes have neither setters nor annotations.
          .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
          .addModule(new RelaxedNames())
          .addModule(new TextValues())
          .build();

  @Override
  public String getId() {
    return settings.id();
  }

  @Override
  public Map<String, Object> getArguments() {
    return settings.arguments();
  }

  @Override
  public <T> T instantiate(Class<T> type) {
    try {
      return MAPPER
          .readerFor(type)
          .withHandler(
              new Mismatches(settings.id(), type.isAnnotationPresent(StrictConfiguration.class)))
          .readValue(MAPPER.<JsonNode>valueToTree(settings.arguments()));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Expected zeebe.broker.exporters.%s.args to be valid for %s, but: %s"
              .formatted(settings.id(), type.getName(), e.getMessage()),
          e);
    }
  }

  /// Reports unknown arguments, and converts sizes such as `10MB` to numbers.
  private static final class Mismatches extends DeserializationProblemHandler {
    private final String id;
    private final boolean isStrict;

    Mismatches(String id, boolean isStrict) {
      this.id = id;
      this.isStrict = isStrict;
    }

    @Override
    public boolean handleUnknownProperty(
        DeserializationContext context,
        JsonParser parser,
        JsonDeserializer<?> deserializer,
        Object bean,
        String name)
        throws IOException {
      if (isStrict) throw new IOException("it has no '%s'".formatted(name));
      LoggerFactory.getLogger("exporter." + id)
          .warn("Exporter '{}' has no setting '{}': that argument has no effect", id, name);
      parser.skipChildren();
      return true;
    }

    @Override
    public Object handleWeirdStringValue(
        DeserializationContext context, Class<?> type, String text, String failure) {
      Long bytes = TextValues.bytes(text);
      if (bytes == null) return NOT_HANDLED;
      if (type == long.class || type == Long.class) return bytes;
      boolean isInt = type == int.class || type == Integer.class;
      return isInt && bytes <= Integer.MAX_VALUE ? Integer.valueOf(bytes.intValue()) : NOT_HANDLED;
    }
  }
}
