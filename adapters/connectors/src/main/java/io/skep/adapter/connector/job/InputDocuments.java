package io.skep.adapter.connector.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.port.in.document.DocumentException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;

/// Reads the documents in the input of one job into memory: stored, inline and external ones.
/// Together they may have as many bytes as a request body. For one thread.
public final class InputDocuments {
  private static final String KIND = "camunda.document.type";
  private static final String NOT_FETCHED = "DOCUMENT_NOT_FETCHED";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /// Only inline documents regularly lack a type, and their content is text.
  private static final Map<String, String> TYPES =
      Map.ofEntries(
          Map.entry("csv", "text/csv"),
          Map.entry("htm", "text/html"),
          Map.entry("html", "text/html"),
          Map.entry("ics", "text/calendar"),
          Map.entry("json", "application/json"),
          Map.entry("md", "text/markdown"),
          Map.entry("pdf", "application/pdf"),
          Map.entry("svg", "image/svg+xml"),
          Map.entry("txt", "text/plain"),
          Map.entry("xml", "application/xml"),
          Map.entry("yaml", "application/yaml"),
          Map.entry("yml", "application/yaml"));

  private final ConnectorCore core;
  private final Work work;
  private long loadedBytes;

  public InputDocuments(ConnectorCore core, Work work) {
    this.core = core;
    this.work = work;
  }

  /// Whether a value claims to be a document, of a known kind or not.
  public static boolean isDocument(JsonNode value) {
    return value.has(KIND);
  }

  /// Loads a field that holds one document, a list of documents, or nothing.
  ///
  /// @throws ConnectorException as [#load] does
  public List<LoadedDocument> loadAll(Input input, String name) {
    var documents = new ArrayList<LoadedDocument>();
    if (!input.has(name)) return documents;
    JsonNode value = input.value(name);
    for (JsonNode item : value.isArray() ? value : List.of(value)) {
      if (!isDocument(item)) throw input.wrong(name, "a document or a list of documents");
      documents.add(load(item));
    }
    return documents;
  }

  /// Loads one document.
  ///
  /// @throws InputException if its kind is unknown, or the job's documents exceed the limit
  /// @throws ConnectorException if it does not exist or cannot be fetched
  public LoadedDocument load(JsonNode document) {
    if (Documents.isReference(document)) return stored(document);
    checkKind(document);
    return isExternal(document) ? external(document) : inline(document);
  }

  /// Checks all documents within a value, without loading any.
  ///
  /// @throws InputException if the kind of one is unknown
  public static void checkKinds(JsonNode value) {
    if (isDocument(value)) checkKind(value);
    else value.forEach(InputDocuments::checkKinds);
  }

  private static void checkKind(JsonNode document) {
    boolean isInline = document.path(KIND).asText().equals("inline");
    if (isInline || isExternal(document) || Documents.isReference(document)) return;
    throw new InputException(
        "Expected '%s' to be camunda (with a documentId), inline or external, but it is not"
            .formatted(KIND));
  }

  static boolean isExternal(JsonNode document) {
    return document.path(KIND).asText().equals("external");
  }

  /// The URL of an external document.
  static URI urlOf(JsonNode document) {
    try {
      var uri = new URI(document.path("url").asText("").strip());
      var _ = GuardedHttp.hostOf(uri);
      return uri;
    } catch (URISyntaxException | InputException _) {
      throw new InputException(
          "Expected the 'url' of an external document to be an http or https URL, but it is not");
    }
  }

  private LoadedDocument stored(JsonNode reference) {
    try (var download = core.documents().open(reference, work.tenantId())) {
      var document = download.document();
      reserve(document.content().size());
      var content = new ByteArrayOutputStream((int) document.content().size());
      for (byte[] piece = download.next(); piece != null; piece = download.next())
        content.writeBytes(piece);
      return loaded(
          document.metadata().fileName(), document.metadata().contentType(), content.toByteArray());
    } catch (DocumentException e) {
      throw ConnectorException.of(e);
    }
  }

  private LoadedDocument inline(JsonNode document) {
    if (!document.hasNonNull("content"))
      throw new InputException("Expected an inline document to have a 'content', but it has none");
    byte[] content = Input.plain(document.path("content")).getBytes(UTF_8);
    reserve(content.length);
    return loaded(
        document.path("name").asText(""), document.path("contentType").asText(""), content);
  }

  private LoadedDocument external(JsonNode document) {
    try {
      return fetch(urlOf(document), document.path("name").asText(""));
    } catch (ConnectorException e) {
      // An error expression would take these codes for those of the connector's own call.
      if (!GuardedHttp.NO_ANSWER.equals(e.code()) && !GuardedHttp.UNREADABLE.equals(e.code()))
        throw e;
      throw new ConnectorException(
          NOT_FETCHED, "An external document could not be fetched. " + e.getMessage());
    }
  }

  private LoadedDocument fetch(URI uri, String name) {
    // The size is unknown until the content has been read.
    work.room().claim(limit());
    var call = new Call("GET", uri, List.of(), null, TIMEOUT, TIMEOUT, true, null);
    var request =
        new FailureRule.Request(
            "document " + uri.getRawAuthority() + uri.getRawPath(), true, false);
    return work.rule()
        .call(request, () -> core.http().send(call, response -> read(response, uri, name)));
  }

  private LoadedDocument read(ClassicHttpResponse response, URI uri, String name)
      throws IOException {
    // Not the status as the code: an error expression would take it for the API's.
    work.progress().answered(response, NOT_FETCHED, core.feel().time().instant());
    if (response.getCode() != 200) {
      throw new ConnectorException(
          NOT_FETCHED,
          "Expected status 200 for the external document at '%s', but got %d"
              .formatted(uri.getHost(), response.getCode()));
    }
    byte[] content = GuardedHttp.content(response).readNBytes(limit() + 1);
    reserve(content.length);
    String path = String.valueOf(uri.getPath());
    Header type = response.getFirstHeader("Content-Type");
    return loaded(
        name.isEmpty() ? path.substring(path.lastIndexOf('/') + 1) : name,
        type == null ? "" : type.getValue(),
        content);
  }

  private static LoadedDocument loaded(String fileName, String contentType, byte[] content) {
    String name = fileName.isBlank() ? "document" : fileName;
    String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    String type =
        contentType.matches("[!-~][ -~]*")
            ? contentType
            : TYPES.getOrDefault(extension, "application/octet-stream");
    return new LoadedDocument(name, type, content);
  }

  private int limit() {
    return core.http().settings().maxBodyBytes();
  }

  private void reserve(long bytes) {
    loadedBytes += bytes;
    if (loadedBytes > limit()) {
      throw new InputException(
          "Expected the documents of a job to have at most %d bytes together, but they have more: raise %s"
              .formatted(limit(), HttpSettings.MAX_BODY_KEY));
    }
    work.room().claim(loadedBytes);
  }
}
