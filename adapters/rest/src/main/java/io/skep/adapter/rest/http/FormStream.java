package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.http.Problem;
import io.skep.policy.idempotency.IdempotencyKey;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.fileupload2.core.MultipartInput;
import org.apache.commons.fileupload2.core.ParameterParser;
import org.jspecify.annotations.Nullable;

/// Reads a body of type `multipart/form-data` part by part, and keeps none of it. Whatever is wrong
/// with the body is thrown as a [Problem].
public final class FormStream {
  private static final int BUFFER_BYTES = 16 * 1024;

  private static final int MAX_HEADER_BYTES = 64 * 1024;

  /// Some clients escape a quote and a backslash in a name; browsers and curl send a backslash as
  /// it is.
  private static final Pattern ESCAPED = Pattern.compile("\\\\([\\\\\"])");

  /// RFC 2046 allows 70.
  private static final int MAX_BOUNDARY_LENGTH = 256;

  private final MultipartInput input;

  /// Only for a request with an idempotency key. The boundary is left out: it differs in a repeat.
  private final @Nullable MessageDigest digest;

  private boolean isBegun;

  /// A part, whose content is to be read to its end before the next one is asked for.
  ///
  /// @param fileName `null` if it has none
  /// @param headers by their names in lower case
  public record Item(
      String name, @Nullable String fileName, Map<String, String> headers, InputStream content) {

    /// Passes over what is left of the content.
    public void skip() {
      try {
        content.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw unreadable(e);
      }
    }

    /// All of the content, of a part that is no file.
    public byte[] bytes(int maxBytes) {
      try {
        byte[] bytes = content.readNBytes(maxBytes);
        if (content.read() < 0) return bytes;
      } catch (IOException e) {
        throw unreadable(e);
      }
      throw Problem.unreadable(
          "Expected the part '%s' to have at most %d bytes, but it is larger"
              .formatted(name, maxBytes));
    }
  }

  public FormStream(Request request) {
    String type = request.header("content-type");
    if (type == null || !type.toLowerCase(Locale.ROOT).startsWith("multipart/form-data")) {
      throw Problem.unreadable(
          "Expected a body of type multipart/form-data, but it is %s".formatted(type));
    }
    String boundary = parameters(type).get("boundary");
    if (boundary == null || boundary.length() > MAX_BOUNDARY_LENGTH) {
      throw Problem.unreadable(
          "Expected a boundary of 1 to %d characters in the type of the body, but it is %s"
              .formatted(MAX_BOUNDARY_LENGTH, type));
    }
    try {
      input =
          MultipartInput.builder()
              .setInputStream(request.content())
              .setBoundary(boundary.getBytes(ISO_8859_1))
              .setBufferSize(BUFFER_BYTES)
              .setMaxPartHeaderSize(MAX_HEADER_BYTES)
              .get();
    } catch (IOException e) {
      throw unreadable(e);
    }
    input.setHeaderCharset(ISO_8859_1);
    digest = request.idempotencyKey() == null ? null : IdempotencyKey.sha256();
  }

  /// The hash of the parts that have been read; empty if the request has no idempotency key.
  byte[] hash() {
    return digest == null ? new byte[0] : digest.digest();
  }

  private InputStream content(Map<String, String> headers) {
    if (digest == null) return input.newInputStream();
    digest.update(new TreeMap<>(headers).toString().getBytes(UTF_8));
    return new DigestInputStream(input.newInputStream(), digest);
  }

  /// The next part, `null` behind the last one.
  public @Nullable Item next() {
    try {
      boolean isMore = isBegun ? input.readBoundary() : input.skipPreamble();
      isBegun = true;
      if (!isMore) return null;
      Map<String, String> headers = headers(input.readHeaders());
      Map<String, String> disposition = parameters(headers.getOrDefault("content-disposition", ""));
      String name = disposition.get("name");
      if (name == null)
        throw Problem.unreadable("Expected each part of the form to have a name, but one has none");
      String fileName = disposition.get("filename");
      if (fileName == null && disposition.containsKey("filename")) fileName = "";
      if (fileName != null) fileName = ESCAPED.matcher(fileName).replaceAll("$1");
      return new Item(name, fileName, headers, new Content(content(headers)));
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static Map<String, String> headers(String lines) {
    var headers = new HashMap<String, String>();
    for (String line : lines.lines().toList()) {
      int colon = line.indexOf(':');
      if (colon < 0) continue;
      headers.putIfAbsent(
          line.substring(0, colon).strip().toLowerCase(Locale.ROOT),
          headerText(line.substring(colon + 1)).strip());
    }
    return headers;
  }

  /// Browsers write the headers of parts in UTF-8 and the Java client in ISO 8859-1, and neither
  /// says so. Text in the latter is hardly ever valid UTF-8.
  ///
  /// @param read as ISO 8859-1
  private static String headerText(String read) {
    try {
      return UTF_8
          .newDecoder()
          .decode(ISO_8859_1.newEncoder().encode(CharBuffer.wrap(read)))
          .toString();
    } catch (CharacterCodingException _) {
      return read;
    }
  }

  private static Map<String, String> parameters(String header) {
    var parser = new ParameterParser();
    parser.setLowerCaseNames(true);
    try {
      return parser.parse(header, ';');
    } catch (RuntimeException e) {
      throw Problem.unreadable(
          "Expected a header with parameters, but '%s' cannot be read".formatted(header));
    }
  }

  private static Problem unreadable(IOException cause) {
    return Problem.unreadable(
        "Expected a body of type multipart/form-data, but it cannot be read: "
            + cause.getMessage());
  }

  /// Distinguishes a malformed body from a failure of the code that stores it.
  private static final class Content extends FilterInputStream {
    Content(InputStream part) {
      super(part);
    }

    @Override
    public int read() {
      try {
        return in.read();
      } catch (IOException e) {
        throw unreadable(e);
      }
    }

    @Override
    public int read(byte[] to, int offset, int length) {
      try {
        return in.read(to, offset, length);
      } catch (IOException e) {
        throw unreadable(e);
      }
    }
  }
}
