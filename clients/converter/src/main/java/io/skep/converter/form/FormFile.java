package io.skep.converter.form;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import io.skep.converter.Platform;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.report.Report;
import io.skep.converter.xml.UnreadableException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// A form of Camunda Forms. Both platforms have the same fields.
public final class FormFile {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private final ObjectNode form;

  FormFile(ObjectNode form) {
    this.form = form;
  }

  /// Reads the text of a form file.
  ///
  /// @throws UnreadableException if it is no object in JSON
  public static FormFile parse(String text) throws UnreadableException {
    try {
      if (JSON.readTree(text) instanceof ObjectNode form) return new FormFile(form);
      throw new UnreadableException(1, "Expected a form, but the file is not a JSON object");
    } catch (JsonProcessingException e) {
      throw new UnreadableException(
          e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
          "Expected JSON, but the parser says: " + e.getOriginalMessage());
    }
  }

  /// Its id, or else the one that [#convert] gives it.
  public String id(String fileName) {
    String id = form.path("id").asText("");
    return id.isBlank() ? fileName.replaceFirst("(?i)\\.form$", "") : id;
  }

  /// Converts the form; false if it is for Camunda 8 already.
  public boolean convert(String fileName, Report report) {
    if (form.path("executionPlatform").asText("").equals(Platform.NAME)) return false;
    form.put("id", id(fileName));
    stamp();
    for (JsonNode field : form.findParents("defaultValue")) {
      if (!JuelParser.hasExpression(field.path("defaultValue").asText(""))) continue;
      report.add(
          new Finding(
              Severity.REVIEW,
              field.path("id").asText(""),
              0,
              "The default value contains a JUEL expression, which is shown as text.",
              "Set the field's variable by an input mapping of the task."));
    }
    return true;
  }

  void stamp() {
    form.put("executionPlatform", Platform.NAME).put("executionPlatformVersion", Platform.VERSION);
  }

  /// Laid out as the Modeler does it.
  public byte[] toBytes() {
    var lines = new DefaultIndenter("  ", "\n");
    var separators =
        Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("")
            .withObjectEmptySeparator("");
    var layout =
        new DefaultPrettyPrinter(separators).withArrayIndenter(lines).withObjectIndenter(lines);
    try {
      return (JSON.writer(layout).writeValueAsString(form) + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
