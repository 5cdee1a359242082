package io.skep.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.UUID;

/// A request body of files and texts, as `multipart/form-data`.
public final class Multipart {
  private final String boundary = "skep-" + UUID.randomUUID();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  public Multipart file(String part, String fileName, byte[] content) {
    String name = "; filename=\"%s\"".formatted(quoted(fileName));
    return add(part, name + "\r\nContent-Type: application/octet-stream", content);
  }

  public Multipart text(String part, String value) {
    return add(part, "", value.getBytes(UTF_8));
  }

  public Multipart text(String part, String contentType, String value) {
    return add(part, "\r\nContent-Type: " + contentType, value.getBytes(UTF_8));
  }

  /// Ends the body and returns a POST of it. Call it once.
  public Request postTo(String path) {
    write("--" + boundary + "--\r\n");
    return Request.of(
        "POST", path, "multipart/form-data; boundary=" + boundary, body.toByteArray());
  }

  private Multipart add(String part, String restOfHeader, byte[] content) {
    write(
        "--%s\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n"
            .formatted(boundary, quoted(part), restOfHeader));
    body.writeBytes(content);
    write("\r\n");
    return this;
  }

  private void write(String text) {
    body.writeBytes(text.getBytes(UTF_8));
  }

  /// Escapes a name as browsers do.
  private static String quoted(String name) {
    return name.replace("\r", "%0D").replace("\n", "%0A").replace("\"", "%22");
  }
}
