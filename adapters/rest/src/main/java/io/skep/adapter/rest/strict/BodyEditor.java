package io.skep.adapter.rest.strict;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.skep.http.Problem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Applies a [Shape] to a JSON body in one pass. Everything else is copied byte for byte, so
/// variables are neither decoded nor changed.
final class BodyEditor {
  /// Users' values may have any size and depth, and any names.
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private final byte[] body;
  private final JsonParser parser;
  private final ByteArrayOutputStream edited;

  /// The offset up to which the body has been copied or dropped.
  private int done;

  private BodyEditor(byte[] body, JsonParser parser) {
    this.body = body;
    this.parser = parser;
    edited = new ByteArrayOutputStream(body.length);
  }

  /// Returns the body in the strict view.
  ///
  /// @throws Problem with status 404 if it has a value that the shape hides
  static byte[] edit(byte[] body, Shape shape) {
    try (JsonParser parser = JSON.createParser(body)) {
      var editor = new BodyEditor(body, parser);
      parser.nextToken();
      editor.value(shape);
      editor.replace(body.length, body.length, "");
      return editor.edited.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException("Expected a response in JSON", e);
    }
  }

  /// Returns whether the bytes are exactly one JSON object.
  static boolean isObject(byte[] body) {
    try (JsonParser parser = JSON.createParser(body)) {
      return parser.nextToken() == JsonToken.START_OBJECT
          && parser.skipChildren().nextToken() == null;
    } catch (IOException _) {
      return false;
    }
  }

  @SuppressWarnings("ReferenceEquality") // Only saves work.
  private void value(Shape shape) throws IOException {
    if (shape == Shape.UNCHANGED) {
      parser.skipChildren();
      return;
    }
    switch (parser.currentToken()) {
      case START_OBJECT -> object(shape);
      case START_ARRAY -> {
        while (parser.nextToken() != JsonToken.END_ARRAY) value(shape);
      }
      case VALUE_STRING -> string(shape);
      case VALUE_NULL -> {
        String instead = shape.insteadOfNull();
        if (instead != null) replace(tokenStart(), tokenStart() + "null".length(), instead);
      }
      default -> {
        // Numbers and booleans have no marks.
      }
    }
  }

  private void object(Shape shape) throws IOException {
    boolean isFirst = true;
    parser.nextToken();
    while (parser.currentToken() == JsonToken.FIELD_NAME) {
      Shape property = shape.of(parser.currentName());
      if (property.isOmitted()) {
        omit(isFirst);
        continue;
      }
      isFirst = false;
      parser.nextToken();
      value(property);
      parser.nextToken();
    }
  }

  /// Drops the current property with the comma before it, or after it if it is the first that would
  /// remain. Leaves the parser on the token after the property.
  private void omit(boolean isFirst) throws IOException {
    int from = tokenStart();
    parser.nextToken();
    boolean isLast = parser.skipChildren().nextToken() == JsonToken.END_OBJECT;
    int to = tokenStart();
    if (isFirst) replace(from, to, "");
    else replace(commaBefore(from), isLast ? to : commaBefore(to), "");
  }

  private int commaBefore(int offset) {
    int comma = offset;
    while (body[comma] != ',') comma--;
    return comma;
  }

  private void string(Shape shape) throws IOException {
    int from = tokenStart();
    String text = parser.getText();
    if (shape.hidden().contains(text)) {
      throw Problem.notFound(
          "Expected an item of Camunda's API, but its %s is %s, which only Skep has. Request it under /full/v2"
              .formatted(parser.currentName(), text));
    }
    String substitute = shape.substitutes().get(text);
    if (substitute != null)
      replace(from, (int) parser.currentLocation().getByteOffset(), substitute);
  }

  private int tokenStart() {
    return (int) parser.currentTokenLocation().getByteOffset();
  }

  private void replace(int from, int to, String json) {
    edited.write(body, done, from - done);
    if (!json.isEmpty()) edited.writeBytes(json.getBytes(UTF_8));
    done = to;
  }
}
