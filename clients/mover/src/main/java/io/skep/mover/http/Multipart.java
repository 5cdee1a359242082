package io.skep.mover.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.util.UUID;

/// A request body of files, as `multipart/form-data`.
public final class Multipart {
  private final String boundary = "skep-" + UUID.randomUUID();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  public Multipart file(String part, String fileName, byte[] content) {
    // As browsers do it.
    String quoted = fileName.replace("\r", "%0D").replace("\n", "%0A").replace("\"", "%22");
    begin(part + "\"; filename=\"" + quoted, "application/octet-stream");
    body.writeBytes(content);
    write("\r\n");
    return this;
  }

  public Multipart text(String part, String type, String value) {
    begin(part, type);
    write(value + "\r\n");
    return this;
  }

  /// Ends the body and sends it. It can be called once.
  public JsonNode post(Endpoint api, String path) {
    write("--" + boundary + "--\r\n");
    return api.send("POST", path, "multipart/form-data; boundary=" + boundary, body.toByteArray());
  }

  private void begin(String name, String type) {
    write(
        "--%s\r\nContent-Disposition: form-data; name=\"%s\"\r\nContent-Type: %s\r\n\r\n"
            .formatted(boundary, name, type));
  }

  private void write(String text) {
    body.writeBytes(text.getBytes(UTF_8));
  }
}
