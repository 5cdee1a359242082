package io.skep.adapter.export.host;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.camunda.zeebe.exporter.api.context.Configuration;
import java.util.Map;

/// An exporter's arguments.
record ExporterConfiguration(ExporterSettings settings) implements Configuration {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
          // Many have neither setters nor annotations.
          .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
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
      return MAPPER.convertValue(settings.arguments(), type);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Expected zeebe.broker.exporters.%s.args to be what %s takes, but: %s"
              .formatted(settings.id(), type.getName(), e.getMessage()),
          e);
    }
  }
}
