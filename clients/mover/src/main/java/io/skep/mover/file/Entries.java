package io.skep.mover.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.source.SavedFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The JSON objects of a file, one at a time: in lines, spread over lines, or in one array.
final class Entries implements AutoCloseable {
  private static final String CUT =
      "the file ends in the middle of it. The file is truncated: export or copy it again";

  /// @param line in which it begins, from 1
  /// @param characters how long it is
  record Entry(ObjectNode json, int line, long characters) {}

  private final String name;
  private final JsonParser parser;
  private boolean isInArray;
  private boolean hasBegun;
  private int line = 1;

  /// @param name of the file, for messages
  Entries(Path file, String name) {
    this.name = name;
    try {
      parser = Json.MAPPER.createParser(SavedFile.open(file));
      parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    } catch (IOException e) {
      throw new ClientException.Misuse(
          "Expected to read '%s', but %s".formatted(name, ClientException.reason(e)));
    }
  }

  /// `null` at the end.
  ///
  /// @throws ClientException with the place, if there is something else than an object
  @Nullable Entry next() {
    try {
      JsonToken token = parser.nextToken();
      if (!hasBegun && token == JsonToken.START_ARRAY) {
        isInArray = true;
        token = parser.nextToken();
      }
      hasBegun = true;
      if (isInArray && token == JsonToken.END_ARRAY) {
        isInArray = false;
        token = parser.nextToken();
      }
      if (token == null) return null;
      line = parser.currentTokenLocation().getLineNr();
      if (token != JsonToken.START_OBJECT)
        throw fault(
            line,
            "Expected a JSON object as skep instance export writes it, but got something else");
      long from = parser.currentTokenLocation().getCharOffset();
      ObjectNode json = Json.MAPPER.readTree(parser);
      return new Entry(json, line, parser.currentLocation().getCharOffset() - from);
    } catch (JsonEOFException | EOFException _) {
      throw fault(parser.currentLocation().getLineNr(), "Expected a whole entry, but " + CUT);
    } catch (JsonProcessingException e) {
      String reason = String.valueOf(e.getOriginalMessage());
      var at = parser.currentLocation();
      if (reason.toLowerCase(Locale.ROOT).contains("end-of-input"))
        throw fault(at.getLineNr(), "Expected a whole entry, but " + CUT);
      throw new ClientException(
          "%s, column %d: Expected JSON as skep instance export writes it, but: %s"
              .formatted(place(at.getLineNr()), at.getColumnNr(), reason),
          e);
    } catch (CharacterCodingException e) {
      // Bytes are decoded ahead of the parser.
      throw fault(
          parser.currentLocation().getLineNr(),
          "Expected text in UTF-8, but this line or one soon after it has other bytes. Save the file as UTF-8");
    } catch (IOException e) {
      throw fault(
          parser.currentLocation().getLineNr(),
          "Expected to continue reading, but " + ClientException.reason(e));
    }
  }

  /// That of the last entry.
  int line() {
    return line;
  }

  String place(int at) {
    return name + ", line " + at;
  }

  ClientException fault(int at, String text) {
    return new ClientException(place(at) + ": " + text);
  }

  ClientException fault(Entry entry, String path, String text) {
    return new ClientException(place(entry.line) + ", " + path + ": " + text);
  }

  @Override
  public void close() {
    try {
      parser.close();
    } catch (IOException _) {
      // It was only read.
    }
  }
}
