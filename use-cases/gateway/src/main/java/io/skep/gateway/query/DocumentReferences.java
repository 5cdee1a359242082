package io.skep.gateway.query;

import io.skep.domain.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/// Finds references to documents in canonical JSON. Within a string, their quotes would be escaped.
public final class DocumentReferences {
  /// A search pattern for the values that may have a reference.
  public static final String PATTERN = "*\"documentId\":\"*";

  private static final Pattern REFERENCE =
      Pattern.compile("[{,]\"documentId\":(\"(?:[^\"\\\\]++|\\\\.)*+\")");

  private DocumentReferences() {}

  /// The IDs of the documents that a value refers to.
  public static List<String> idsIn(String json) {
    return REFERENCE
        .matcher(json)
        .results()
        .map(id -> new JsonReader(id.group(1).getBytes(StandardCharsets.UTF_8)).string())
        .toList();
  }
}
