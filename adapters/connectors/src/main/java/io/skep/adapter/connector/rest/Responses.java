package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Room;
import io.skep.adapter.connector.job.Work;
import io.skep.domain.limit.JsonLimits;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Locale;
import org.apache.commons.io.input.XmlStreamReader;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.impl.EnglishReasonPhraseCatalog;
import org.jspecify.annotations.Nullable;

/// Makes the result of a job, or its failure, of a response.
final class Responses {
  /// A value takes some hundred bytes as a tree, and again in FEEL.
  private static final long MOST_VALUES = Runtime.getRuntime().maxMemory() / 1_000;

  private enum Format {
    /// JSON if it is an object or a list, else text.
    GUESSED,
    JSON,
    TEXT,
    DOCUMENT
  }

  private final Work work;
  private final Documents documents;
  private final int maxBytes;
  private final boolean needsBody;
  private final Format format;
  private final @Nullable Charset encoding;

  Responses(Work work, Documents documents, int maxBytes, boolean needsBody) {
    this.needsBody = needsBody;
    this.work = work;
    this.documents = documents;
    this.maxBytes = maxBytes;
    Input wanted = work.input().context("documentReturnFormat");
    String absent = work.input().flag("storeResponse") ? "DOCUMENT" : "GUESSED";
    format = Format.valueOf(wanted.choice("choice", absent, "JSON", "TEXT", "DOCUMENT"));
    try {
      encoding = wanted.has("encoding") ? Charset.forName(wanted.text("encoding").strip()) : null;
    } catch (IllegalArgumentException _) {
      throw wanted.wrong("encoding", "a character set such as UTF-8");
    }
  }

  /// @throws ConnectorException from status 400 on
  ObjectNode result(ClassicHttpResponse response) throws IOException {
    failIfError(response);
    ObjectNode result = Trees.object().put("status", response.getCode());
    result.set("headers", headers(response));
    boolean isNeeded = needsBody || BodyUse.isNeeded(work);
    if (!isNeeded) discard(response);
    result.set("body", isNeeded && format != Format.DOCUMENT ? body(response, format) : null);
    result.put("reason", reason(response));
    return result.set("document", isNeeded && format == Format.DOCUMENT ? keep(response) : null);
  }

  /// Reads to the end if that is within the limit, so that the connection can be used again.
  private void discard(ClassicHttpResponse response) {
    try {
      InputStream content = GuardedHttp.content(response);
      var buffer = new byte[8 << 10];
      long total = 0;
      for (int read = 0; read >= 0 && total <= maxBytes; total += read) read = content.read(buffer);
    } catch (IOException | UncheckedIOException _) {
      // The model does not use the body, so a broken one changes nothing.
    }
  }

  /// The body of a token endpoint's response, which has an `access_token`.
  ///
  /// @throws ConnectorException if it has none, with the reason of RFC 6749, 5.2
  JsonNode token(URI endpoint, ClassicHttpResponse response) throws IOException {
    int status = response.getCode();
    ObjectNode variables = status < 400 ? null : errorVariables(response);
    JsonNode body =
        variables == null ? body(response, Format.GUESSED) : variables.at("/response/body");
    if (variables == null && !body.path("access_token").asText("").isBlank()) return body;
    if (variables != null) variables.withObjectProperty("response").put("status", status);
    var reasons = new ArrayList<String>();
    for (String name : new String[] {"error", "error_description"})
      if (!body.path(name).asText("").isBlank()) reasons.add(body.path(name).asText());
    throw TokenRequests.refusal(endpoint, status, String.join(": ", reasons), variables);
  }

  private void failIfError(ClassicHttpResponse response) {
    if (response.getCode() < 400) return;
    throw new ConnectorException(
        String.valueOf(response.getCode()), reason(response), errorVariables(response));
  }

  private ObjectNode errorVariables(ClassicHttpResponse response) {
    ObjectNode variables = Trees.object();
    ObjectNode seen = variables.putObject("response").set("headers", headers(response));
    try {
      seen.set("body", body(response, Format.GUESSED));
    } catch (ConnectorException | IOException _) {
      // The status says more than that its page is too long or broken.
      seen.putNull("body");
    }
    return variables;
  }

  /// Many servers send none.
  private static String reason(ClassicHttpResponse response) {
    String given = response.getReasonPhrase();
    if (given != null && !given.isBlank()) return given;
    int status = response.getCode();
    String usual =
        status < 600 ? EnglishReasonPhraseCatalog.INSTANCE.getReason(status, Locale.ROOT) : null;
    return usual == null ? "Status " + status : usual;
  }

  /// Of a header that is repeated the first value, but all cookies as a list.
  private static ObjectNode headers(ClassicHttpResponse response) {
    ObjectNode headers = Trees.object();
    for (Header header : response.getHeaders()) {
      String name = header.getName();
      if (name.equalsIgnoreCase("Set-Cookie"))
        headers.withArrayProperty(name).add(header.getValue());
      else if (!headers.has(name)) headers.put(name, header.getValue());
    }
    return headers;
  }

  private JsonNode body(ClassicHttpResponse response, Format as) throws IOException {
    String text = text(response, bytes(response));
    if (as == Format.TEXT) return TextNode.valueOf(text);
    String content = text.strip();
    if (content.isEmpty()) return NullNode.instance;
    JsonNode json =
        as == Format.JSON || "{[".indexOf(content.charAt(0)) >= 0 ? parse(content) : null;
    if (json != null) return json;
    if (as != Format.JSON) return TextNode.valueOf(text);
    throw new ConnectorException(
        GuardedHttp.UNREADABLE,
        "Expected a response in JSON, but it is none: choose the format TEXT or DOCUMENT");
  }

  private String text(ClassicHttpResponse response, byte[] body) {
    ContentType type = RequestBodies.typeOf(typeOf(response), ContentType.DEFAULT_BINARY);
    Charset named = encoding != null ? encoding : type.getCharset();
    if (named == null && type.getMimeType().matches("(?i).*[/+]xml")) {
      try (var xml = XmlStreamReader.builder().setByteArray(body).get()) {
        String text = xml.readAllAsString();
        // Some servers declare UTF-16, and send UTF-8.
        if (text.stripLeading().startsWith("<")) return text;
      } catch (IOException _) {
        // The declared encoding is unknown.
      }
    }
    String text = new String(body, named == null ? UTF_8 : named);
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  private static String typeOf(ClassicHttpResponse response) {
    Header type = response.getFirstHeader("Content-Type");
    return type == null ? "" : type.getValue();
  }

  private byte[] bytes(ClassicHttpResponse response) throws IOException {
    InputStream content = GuardedHttp.content(response);
    byte[] bytes = content.readNBytes(Math.min(maxBytes, Room.SMALL_BYTES) + 1);
    if (bytes.length > Room.SMALL_BYTES && bytes.length <= maxBytes) {
      work.room().claim(bytes.length);
      byte[] rest = content.readNBytes(maxBytes + 1 - bytes.length);
      bytes = Arrays.copyOf(bytes, bytes.length + rest.length);
      System.arraycopy(rest, 0, bytes, bytes.length - rest.length, rest.length);
    }
    if (bytes.length <= maxBytes) return bytes;
    throw tooLarge("%d bytes (%s)".formatted(maxBytes, HttpSettings.MAX_BODY_KEY));
  }

  private static ConnectorException tooLarge(String limit) {
    return new ConnectorException(
        GuardedHttp.TOO_LARGE,
        "Expected a response of at most %s, but it has more: keep it as a document"
            .formatted(limit));
  }

  private static @Nullable JsonNode parse(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    if (bytes.length > MOST_VALUES && JsonLimits.values(bytes) > MOST_VALUES)
      throw tooLarge("%d JSON values, one for each kB of the heap".formatted(MOST_VALUES));
    JsonNode json = Trees.parse(bytes);
    return json == null ? null : Trees.withinRange(json);
  }

  private ObjectNode keep(ClassicHttpResponse response) throws IOException {
    // The store lets unchecked exceptions through, and would blame its caller for others.
    var content =
        new FilterInputStream(GuardedHttp.content(response)) {
          @Override
          public int read(byte[] to, int at, int most) {
            try {
              return in.read(to, at, most);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }

          @Override
          public void close() {}
        };
    return documents.keep(content, typeOf(response), "", work.tenantId());
  }
}
