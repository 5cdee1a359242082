package io.skep.adapter.rest.document;

import io.skep.adapter.rest.http.FormStream;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.http.JsonWriter;

/// Reads and writes the metadata of documents as JSON.
final class DocumentJson {
  private static final String UNKNOWN_TYPE = "application/octet-stream";

  /// There is one place for documents, and clients send its name back.
  static final String STORE = "local";

  private DocumentJson() {}

  /// What a client says of a file that it sends.
  ///
  /// @param metadata may be without fields
  /// @param instanceKey replaces the `processInstanceKey` of the metadata, unless it is 0
  static DocumentMetadata read(FormStream.Item file, JsonBody metadata, long instanceKey) {
    String type = metadata.text("contentType");
    if (type == null) type = file.headers().get("content-type");
    // It becomes a header.
    if (type != null && !type.matches("([!-~][ -~]*)?"))
      throw metadata.unreadable("contentType", "a media type such as text/plain");
    // Clients may say the size, and it is what came.
    metadata.number("size", 0);
    long namedKey = metadata.key("processInstanceKey", 0);
    var read =
        new DocumentMetadata(
            type == null ? UNKNOWN_TYPE : type,
            metadata.text("fileName", file.fileName() == null ? "" : file.fileName()),
            metadata.time("expiresAt", DocumentMetadata.NEVER),
            metadata.text("processDefinitionId", ""),
            instanceKey == 0 ? namedKey : instanceKey,
            metadata.object("customProperties"));
    metadata.refuseRest();
    return read;
  }

  /// What is needed to refer to it from a process.
  static JsonWriter reference(Document document, JsonWriter out) {
    DocumentMetadata metadata = document.metadata();
    out.open()
        .text("camunda.document.type", "camunda")
        .text("storeId", STORE)
        .text("documentId", document.id())
        .text("contentHash", document.content().hash())
        .open("metadata")
        .text("contentType", metadata.contentType())
        .text("fileName", metadata.fileName());
    if (metadata.expiresAtMs() == DocumentMetadata.NEVER) out.nothing("expiresAt");
    else out.time("expiresAt", metadata.expiresAtMs());
    return out.number("size", document.content().size())
        .textOrNull("processDefinitionId", metadata.processDefinitionId())
        .keyOrNull("processInstanceKey", metadata.processInstanceKey())
        .json("customProperties", metadata.properties())
        .close()
        .close();
  }
}
