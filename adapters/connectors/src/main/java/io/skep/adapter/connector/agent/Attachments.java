package io.skep.adapter.connector.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.LoadedDocument;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Loads the documents of a conversation for one job, each of them once. For one thread.
final class Attachments {
  private static final Pattern TEXT =
      Pattern.compile("text/.*|application/(.*\\+)?(json|xml|yaml)|application/x-yaml");
  private static final Pattern FILE = Pattern.compile("image/(jpeg|png|gif|webp)|application/pdf");
  private static final Set<String> GONE = Set.of("DOCUMENT_NOT_FOUND", "DOCUMENT_INVALID_ARGUMENT");

  private final InputDocuments documents;
  private final Map<JsonNode, LoadedDocument> loaded = new HashMap<>();

  Attachments(InputDocuments documents) {
    this.documents = documents;
  }

  /// Checks a document of a new prompt.
  ///
  /// @throws ConnectorException if it cannot be loaded, or has a type that models do not read
  void check(JsonNode reference) {
    LoadedDocument document = load(reference);
    String type = typeOf(document);
    if (TEXT.matcher(type).matches() || FILE.matcher(type).matches()) return;
    throw new InputException(
        "Expected the document '%s' to be text, PDF, JPEG, PNG, GIF or WebP, but its type is '%s'"
            .formatted(document.fileName(), type));
  }

  List<Part> of(User message) {
    var parts = new ArrayList<Part>();
    if (!message.text().isBlank()) parts.add(new Part.Text(message.text()));
    message.documents().forEach(reference -> parts.add(partOf(reference)));
    return parts;
  }

  /// The documents in the results, each after a text that names its call.
  List<Part> of(ToolResults message) {
    var parts = new ArrayList<Part>();
    for (ToolResult result : message.results()) {
      for (JsonNode reference : result.documents()) {
        parts.add(new Part.Text("A document in the result of the tool call " + result.id() + ":"));
        parts.add(partOf(reference));
      }
    }
    return parts;
  }

  /// A document that has expired or cannot be shown must not block a conversation for ever.
  private Part partOf(JsonNode reference) {
    LoadedDocument document;
    try {
      document = load(reference);
    } catch (ConnectorException e) {
      if (!GONE.contains(String.valueOf(e.code()))) throw e;
      return new Part.Text("This document is not available.");
    }
    String type = typeOf(document);
    String name = document.fileName();
    if (FILE.matcher(type).matches())
      return new Part.File(name, type, Base64.getEncoder().encodeToString(document.content()));
    return new Part.Text(
        TEXT.matcher(type).matches()
            ? "Document '%s':\n%s".formatted(name, new String(document.content(), UTF_8))
            : "The document '%s' has the type %s, which cannot be shown.".formatted(name, type));
  }

  private LoadedDocument load(JsonNode reference) {
    return loaded.computeIfAbsent(reference, documents::load);
  }

  private static String typeOf(LoadedDocument document) {
    return document.contentType().replaceFirst(";.*", "").strip().toLowerCase(Locale.ROOT);
  }
}
