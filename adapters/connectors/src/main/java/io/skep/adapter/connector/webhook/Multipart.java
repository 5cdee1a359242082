package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.limit.Limit;
import io.skep.http.Problem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.fileupload2.core.MultipartInput;
import org.apache.commons.fileupload2.core.ParameterParser;

/// Reads a body of type `multipart/form-data` that has come in whole.
final class Multipart {
  /// RFC 2046 allows 70.
  private static final int MAX_BOUNDARY_LENGTH = 256;

  private static final int BUFFER_BYTES = 4_096;
  private static final int MAX_HEADER_BYTES = 4_096;

  private Multipart() {}

  /// @param fileName empty if it has none
  /// @param contentType empty if it names none
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record Part(String name, boolean isFile, String fileName, String contentType, byte[] content) {
    String text() {
      return new String(content, charsetOf(contentType));
    }
  }

  /// @throws Problem if it is malformed
  /// @throws io.skep.domain.limit.LimitExceededException if it has too many parts
  static List<Part> read(String contentType, byte[] body) {
    String boundary = parameters(contentType).get("boundary");
    if (boundary == null || boundary.length() > MAX_BOUNDARY_LENGTH) {
      throw Problem.unreadable(
          "Expected a boundary of 1 to %d characters in the type of the body, but there is none"
              .formatted(MAX_BOUNDARY_LENGTH));
    }
    try {
      MultipartInput input =
          MultipartInput.builder()
              .setInputStream(new ByteArrayInputStream(body))
              .setBoundary(boundary.getBytes(ISO_8859_1))
              .setBufferSize(BUFFER_BYTES)
              .setMaxPartHeaderSize(MAX_HEADER_BYTES)
              .get();
      input.setHeaderCharset(UTF_8);
      var parts = new ArrayList<Part>();
      for (boolean isMore = input.skipPreamble(); isMore; isMore = input.readBoundary()) {
        Limit.WEBHOOK_PARTS.check(parts.size() + 1L);
        parts.add(next(input));
      }
      return parts;
    } catch (IOException e) {
      throw Problem.unreadable(
          "Expected a body of type multipart/form-data, but it cannot be read: " + e.getMessage());
    }
  }

  private static Part next(MultipartInput input) throws IOException {
    String headers = input.readHeaders();
    Map<String, String> disposition = parameters(header(headers, "content-disposition"));
    var content = new ByteArrayOutputStream();
    input.readBodyData(content);
    return new Part(
        Objects.requireNonNullElse(disposition.get("name"), ""),
        disposition.containsKey("filename"),
        Objects.requireNonNullElse(disposition.get("filename"), ""),
        header(headers, "content-type"),
        content.toByteArray());
  }

  /// Empty if there is none.
  private static String header(String lines, String name) {
    return lines
        .lines()
        .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
        .map(line -> line.substring(name.length() + 1).strip())
        .findFirst()
        .orElse("");
  }

  /// UTF-8 unless a media type names another one that is known.
  static Charset charsetOf(String contentType) {
    String name = parameters(contentType).get("charset");
    return name == null ? UTF_8 : Charset.forName(name, UTF_8);
  }

  private static Map<String, String> parameters(String header) {
    var parser = new ParameterParser();
    parser.setLowerCaseNames(true);
    try {
      return parser.parse(header, ';');
    } catch (RuntimeException _) {
      throw Problem.unreadable(
          "Expected a header with parameters, but '%s' cannot be read".formatted(header));
    }
  }
}
