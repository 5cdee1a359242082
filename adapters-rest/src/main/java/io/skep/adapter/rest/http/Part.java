package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.multipart.Attribute;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.FileUpload;
import io.netty.handler.codec.http.multipart.HttpPostMultipartRequestDecoder;
import io.netty.handler.codec.http.multipart.HttpPostRequestDecoder;
import io.netty.handler.codec.http.multipart.InterfaceHttpData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A part of a form: a file or a text.
///
/// @param fileName `null` if it is no file
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record Part(String name, String fileName, byte[] content) {
  /// Netty's decoder takes no more.
  private static final int MAX_PARTS = 128;

  public String text() {
    return new String(content, UTF_8);
  }

  public boolean isFile() {
    return fileName != null;
  }

  /// @param contentType of a body; `null` if it was not said
  /// @throws Problem if it is no form
  static void checkType(String contentType) {
    if (contentType == null
        || !contentType.toLowerCase(Locale.ROOT).startsWith("multipart/form-data")) {
      throw Problem.unreadable(
          "Expected a body of type multipart/form-data, but it is %s".formatted(contentType));
    }
  }

  /// @param contentType of the whole, which says what separates the parts; `null` if it was not
  ///   said
  static List<Part> read(String contentType, byte[] body) {
    checkType(contentType);
    var form =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.POST, "/", Unpooled.wrappedBuffer(body));
    form.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    HttpPostMultipartRequestDecoder decoder = null;
    try {
      // All in memory: the body is there already.
      decoder =
          new HttpPostMultipartRequestDecoder(new DefaultHttpDataFactory(false), form, ISO_8859_1);
      var parts = new ArrayList<Part>();
      for (InterfaceHttpData data : decoder.getBodyHttpDatas()) parts.add(part(data));
      return parts;
    } catch (HttpPostRequestDecoder.TooManyFormFieldsException _) {
      throw Problem.unreadable(
          "Expected a form of at most %d parts, but it has more: send them in several requests"
              .formatted(MAX_PARTS));
    } catch (HttpPostRequestDecoder.ErrorDataDecoderException
        | HttpPostRequestDecoder.NotEnoughDataDecoderException
        | HttpPostRequestDecoder.TooLongFormFieldException e) {
      throw Problem.unreadable(
          "Expected a body of type multipart/form-data, but it cannot be read: " + e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (decoder != null) decoder.destroy();
    }
  }

  /// Browsers write the headers of parts in UTF-8 and the Java client in ISO 8859-1, and neither
  /// says so. Text in the latter is hardly ever valid UTF-8.
  ///
  /// @param read as ISO 8859-1; or decoded by a charset that the header names, and then it stays
  static String headerText(String read) {
    try {
      return UTF_8
          .newDecoder()
          .decode(ISO_8859_1.newEncoder().encode(CharBuffer.wrap(read)))
          .toString();
    } catch (CharacterCodingException _) {
      return read;
    }
  }

  private static Part part(InterfaceHttpData data) throws IOException {
    String name = headerText(data.getName());
    return switch (data) {
      case FileUpload file -> new Part(name, headerText(file.getFilename()), bytes(file.get()));
      case Attribute text -> new Part(name, null, bytes(text.get()));
      default -> new Part(name, null, new byte[0]);
    };
  }

  /// `null` stands for nothing.
  private static byte[] bytes(byte[] content) {
    return content == null ? new byte[0] : content;
  }
}
