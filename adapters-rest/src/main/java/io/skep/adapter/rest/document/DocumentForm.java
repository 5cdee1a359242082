package io.skep.adapter.rest.document;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Part;

/// Documents as JSON: what clients say of one, and what they are told.
final class DocumentForm {
  private static final String UNKNOWN_TYPE = "application/octet-stream";

  /// There is one place for documents, and clients send its name back.
  static final String STORE = "local";

  private DocumentForm() {}

  /// What a client says of a file that it sends.
  ///
  /// @param metadata may be without fields
  static Document read(String id, String contentHash, Part file, JsonBody metadata) {
    String type = metadata.text("contentType", file.contentType());
    // It becomes a header.
    if (type != null && !type.matches("([!-~][ -~]*)?"))
      throw metadata.unreadable("contentType", "a media type such as text/plain");
    // Clients may say the size, and it is what came.
    metadata.number("size", 0);
    var document =
        new Document(
            id,
            contentHash,
            type == null ? UNKNOWN_TYPE : type,
            metadata.text("fileName", file.fileName()),
            file.content().length,
            metadata.time("expiresAt", Long.MAX_VALUE),
            metadata.text("processDefinitionId", ""),
            metadata.key("processInstanceKey", 0),
            metadata.object("customProperties"));
    metadata.refuseRest();
    return document;
  }

  /// What is needed to refer to it from a process.
  static JsonWriter reference(Document document, JsonWriter out) {
    out.open()
        .text("camunda.document.type", "camunda")
        .text("storeId", STORE)
        .text("documentId", document.id())
        .text("contentHash", document.contentHash())
        .open("metadata");
    return metadata(document, out).close().close();
  }

  /// Its fields, within an object that is open.
  static JsonWriter metadata(Document document, JsonWriter out) {
    out.text("contentType", document.contentType()).text("fileName", document.fileName());
    if (document.expiresAtMs() == Long.MAX_VALUE) out.nothing("expiresAt");
    else out.time("expiresAt", document.expiresAtMs());
    return out.number("size", document.size())
        .textOrNull("processDefinitionId", document.processDefinitionId())
        .keyOrNull("processInstanceKey", document.processInstanceKey())
        .json("customProperties", document.properties());
  }
}
