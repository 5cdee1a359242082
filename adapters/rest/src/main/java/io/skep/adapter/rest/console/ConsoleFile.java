package io.skep.adapter.rest.console;

import io.skep.adapter.rest.http.Request;
import io.skep.http.Gzip;
import io.skep.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;

/// A file of the console or the manual, ready to be sent.
///
/// @param bytes as it is
/// @param compressed by gzip
/// @param tag differs when the content does, with its quotes
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
record ConsoleFile(String contentType, byte[] bytes, byte[] compressed, String tag) {
  /// The name of each file in this folder has a hash of its content.
  static final String HASHED = "assets/";

  private static final int LEAST_COMPRESSED_BYTES = 500;

  static ConsoleFile of(String name, byte[] bytes) {
    return new ConsoleFile(contentType(name), bytes, compress(bytes), tag(bytes));
  }

  /// A file that browsers show as text, whatever its name.
  static ConsoleFile ofText(byte[] bytes) {
    return new ConsoleFile("text/plain; charset=utf-8", bytes, compress(bytes), tag(bytes));
  }

  /// The file, or status 304 if the browser has it.
  ///
  /// @param isHashed whether its name changes with its content, so that browsers may keep it
  /// @param policy the Content-Security-Policy
  Response answer(Request request, boolean isHashed, String policy) {
    String known = request.header("if-none-match");
    Response response;
    if (known != null && known.contains(tag)) {
      response = new Response(304, null, new byte[0]);
    } else if (bytes.length >= LEAST_COMPRESSED_BYTES
        && Gzip.isAccepted(request.header("accept-encoding"))) {
      response = new Response(200, contentType, compressed).with("content-encoding", "gzip");
    } else {
      response = new Response(200, contentType, bytes);
    }
    // A page is requested each time, so that after an upgrade it names the new files.
    return response
        .with("etag", tag)
        .with("content-security-policy", policy)
        .with("cache-control", isHashed ? "max-age=31536000, immutable" : "no-cache")
        .with("x-content-type-options", "nosniff")
        .with("referrer-policy", "no-referrer")
        .with("vary", "accept-encoding");
  }

  private static String contentType(String name) {
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "html" -> "text/html; charset=utf-8";
      case "css" -> "text/css; charset=utf-8";
      case "js" -> "text/javascript; charset=utf-8";
      case "json" -> "application/json";
      case "svg" -> "image/svg+xml";
      case "png" -> "image/png";
      case "woff" -> "font/woff";
      case "woff2" -> "font/woff2";
      case "ttf" -> "font/ttf";
      default -> "application/octet-stream";
    };
  }

  private static byte[] compress(byte[] bytes) {
    var compressed = new ByteArrayOutputStream(bytes.length / 2);
    try (var gzip = new GZIPOutputStream(compressed)) {
      gzip.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("Writing to memory failed", e);
    }
    return compressed.toByteArray();
  }

  /// A weak one, since it is the same for both forms.
  private static String tag(byte[] bytes) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
      return "W/\"" + HexFormat.of().formatHex(digest, 0, 12) + "\"";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM has SHA-256", e);
    }
  }
}
