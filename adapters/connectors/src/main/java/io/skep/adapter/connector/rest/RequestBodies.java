package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.LoadedDocument;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.Objects;
import java.util.UUID;
import org.apache.hc.client5.http.entity.mime.ByteArrayBody;
import org.apache.hc.client5.http.entity.mime.HttpMultipartMode;
import org.apache.hc.client5.http.entity.mime.MultipartEntityBuilder;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.jspecify.annotations.Nullable;

/// Makes the body of one request.
final class RequestBodies {
  private static final String JSON = "application/json";
  private static final int MOST_DOCUMENTS = 1_000;

  private final Work work;
  private final Documents documents;
  private final InputDocuments unstored;
  private final int maxBytes;
  private long embeddedBytes;
  private int documentCount;

  /// @param type the value of the header `Content-Type`
  record Body(HttpEntity entity, String type) {}

  RequestBodies(Work work, ConnectorCore core) {
    this.work = work;
    documents = core.documents();
    unstored = new InputDocuments(core, work);
    maxBytes = core.http().settings().maxBodyBytes();
  }

  /// @param given the model's `Content-Type`; empty if it has none
  Body body(String given) {
    JsonNode body = work.input().value("body");
    if (body.isNull() || body.isMissingNode())
      return bytes(new byte[0], given.isEmpty() ? "text/plain; charset=UTF-8" : given);
    if (work.input().flag("ignoreNullValues")) dropNulls(body);
    InputDocuments.checkKinds(body);
    String header = given.isEmpty() ? JSON : given;
    ContentType type = typeOf(header, ContentType.DEFAULT_BINARY);
    if (Documents.isReference(body)) {
      HttpEntity entity = document(body).entity();
      return new Body(entity, given.isEmpty() ? entity.getContentType() : given);
    }
    if (InputDocuments.isDocument(body)) {
      LoadedDocument document = load(body);
      return bytes(document.content(), given.isEmpty() ? document.contentType() : given);
    }
    Charset charset = Objects.requireNonNullElse(type.getCharset(), UTF_8);
    if (body.isTextual()) return bytes(body.asText().getBytes(charset), header);
    if (body instanceof ObjectNode fields && type.isSameMimeType(ContentType.MULTIPART_FORM_DATA))
      return multipart(fields, type.getParameter("boundary"), header);
    JsonNode whole = withContents(body);
    if (whole instanceof ObjectNode fields
        && type.isSameMimeType(ContentType.APPLICATION_FORM_URLENCODED))
      return bytes(Addresses.form(fields).getBytes(UTF_8), header);
    return bytes(
        charset.equals(UTF_8) ? Trees.bytes(whole) : whole.toString().getBytes(charset), header);
  }

  private Body bytes(byte[] bytes, String type) {
    checkSize(bytes.length);
    return new Body(new ByteArrayEntity(bytes, null), type);
  }

  private void checkSize(long bytes) {
    if (bytes <= maxBytes) return;
    throw new InputException(
        ("Expected a body of at most %d bytes (%s), but it has more: send a large document as the"
                + " whole body, or as multipart/form-data")
            .formatted(maxBytes, HttpSettings.MAX_BODY_KEY));
  }

  private static void dropNulls(JsonNode value) {
    if (value instanceof ObjectNode object) object.removeNulls();
    value.forEach(RequestBodies::dropNulls);
  }

  /// With the contents of documents in Base64 in the place of their references.
  private JsonNode withContents(JsonNode value) {
    if (Documents.isReference(value)) return TextNode.valueOf(base64(value));
    if (InputDocuments.isDocument(value))
      return TextNode.valueOf(Base64.getEncoder().encodeToString(load(value).content()));
    if (value instanceof ObjectNode object)
      object.properties().forEach(member -> member.setValue(withContents(member.getValue())));
    if (value instanceof ArrayNode items)
      for (int i = 0; i < items.size(); i++) items.set(i, withContents(items.get(i)));
    return value;
  }

  private String base64(JsonNode reference) {
    count();
    try (var download = documents.open(reference, work.tenantId())) {
      embeddedBytes += download.document().content().size() * 4 / 3;
      checkSize(embeddedBytes);
      work.room().claim(embeddedBytes);
      var content = new ByteArrayOutputStream();
      for (byte[] piece = download.next(); piece != null; piece = download.next())
        content.writeBytes(piece);
      return Base64.getEncoder().encodeToString(content.toByteArray());
    }
  }

  private DocumentBody document(JsonNode reference) {
    count();
    return DocumentBody.of(documents, reference, work.tenantId());
  }

  /// Unlike a stored document, an inline or external one is held in memory.
  private LoadedDocument load(JsonNode document) {
    count();
    return unstored.load(document);
  }

  private void count() {
    if (++documentCount <= MOST_DOCUMENTS) return;
    throw new InputException(
        "Expected at most %d documents in a body, but it has more".formatted(MOST_DOCUMENTS));
  }

  private Body multipart(ObjectNode fields, @Nullable String givenBoundary, String header) {
    String boundary = givenBoundary == null ? UUID.randomUUID().toString() : givenBoundary;
    // The mode of browsers: names in UTF-8, and no type for texts.
    var parts =
        MultipartEntityBuilder.create()
            .setMode(HttpMultipartMode.LEGACY)
            .setCharset(UTF_8)
            .setBoundary(boundary);
    for (var field : fields.properties()) {
      String name = oneLine(field.getKey());
      for (JsonNode value : Addresses.itemsOf(field.getValue())) {
        if (Documents.isReference(value)) {
          parts.addPart(name, document(value));
        } else if (InputDocuments.isDocument(value)) {
          LoadedDocument file = load(value);
          ContentType type = typeOf(file.contentType(), ContentType.DEFAULT_BINARY);
          parts.addPart(name, new ByteArrayBody(file.content(), type, oneLine(file.fileName())));
        } else if (value.isValueNode() && !value.isNull()) {
          String text = Input.plain(value);
          if (text.contains("--" + boundary))
            throw new InputException("Expected a boundary that no part has, but one has it");
          parts.addTextBody(name, text, ContentType.TEXT_PLAIN.withCharset(UTF_8));
        }
      }
    }
    return new Body(
        parts.build(), givenBoundary == null ? header + "; boundary=" + boundary : header);
  }

  /// Of a header's value. An unknown charset counts as none.
  static ContentType typeOf(String header, ContentType unreadable) {
    try {
      return Objects.requireNonNullElse(ContentType.parseLenient(header), unreadable);
    } catch (IllegalArgumentException _) {
      return unreadable;
    }
  }

  /// A text that cannot end the header that it stands in.
  static String oneLine(String text) {
    return text.replaceAll("[\\p{Cntrl}&&[^\\t]]", " ");
  }
}
