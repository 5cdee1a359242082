package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.http.Response;
import java.net.URLEncoder;

/// Responses with a user's file, which browsers must save and not show: it may contain a script.
public final class Attachments {
  private Attachments() {}

  /// Returns a response with the status 200.
  ///
  /// @param fileName any text
  /// @param contentType must be valid in a header
  public static Response of(String fileName, String contentType, byte[] content) {
    String name = URLEncoder.encode(fileName, UTF_8).replace("+", "%20");
    return new Response(200, contentType, content)
        .with("content-disposition", "attachment; filename*=UTF-8''" + name)
        .with("x-content-type-options", "nosniff")
        .with("content-security-policy", "sandbox; default-src 'none'");
  }
}
