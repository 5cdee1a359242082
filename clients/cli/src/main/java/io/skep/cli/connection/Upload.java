package io.skep.cli.connection;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// A request body of files, as `multipart/form-data`.
public final class Upload {
  private final String boundary = "skep-" + UUID.randomUUID();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  public void file(String name, byte[] content) {
    part("name=\"resources\"; filename=\"%s\"".formatted(quoted(name)));
    write("Content-Type: application/octet-stream\r\n\r\n");
    body.writeBytes(content);
    write("\r\n");
  }

  public void text(String name, String value) {
    part("name=\"%s\"".formatted(quoted(name)));
    write("\r\n" + value + "\r\n");
  }

  String contentType() {
    return "multipart/form-data; boundary=" + boundary;
  }

  byte[] bytes() {
    var whole = new ByteArrayOutputStream();
    whole.writeBytes(body.toByteArray());
    whole.writeBytes(("--" + boundary + "--\r\n").getBytes(StandardCharsets.US_ASCII));
    return whole.toByteArray();
  }

  private void part(String disposition) {
    write("--" + boundary + "\r\nContent-Disposition: form-data; " + disposition + "\r\n");
  }

  private void write(String text) {
    body.writeBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /// As browsers do it.
  private static String quoted(String name) {
    return name.replace("\r", "%0D").replace("\n", "%0A").replace("\"", "%22");
  }
}
