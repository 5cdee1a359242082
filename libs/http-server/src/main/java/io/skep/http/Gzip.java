package io.skep.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// Compresses answers.
public final class Gzip {
  /// Less fits into a packet or two anyway.
  private static final int LEAST_BYTES = 2048;

  private static final Pattern ACCEPTED =
      Pattern.compile("(?i)(?:^|[\\s,])gzip\\b(?!\\s*;\\s*q=0(?:\\.0*)?\\s*(?:,|$))");

  private Gzip() {}

  /// Whether a client takes it.
  ///
  /// @param acceptEncoding its header, `null` if there is none
  public static boolean isAccepted(@Nullable String acceptEncoding) {
    return acceptEncoding != null && ACCEPTED.matcher(acceptEncoding).find();
  }

  /// Whether it is long, and neither compressed already nor a file that is to arrive as it is.
  static boolean pays(Response response) {
    return response.body().length >= LEAST_BYTES
        && !response.headers().containsKey("content-encoding")
        && !response.headers().containsKey("content-disposition");
  }

  static Response of(Response plain) {
    var compressed = new ByteArrayOutputStream(plain.body().length / 4);
    try (var gzip = new Fastest(compressed)) {
      gzip.write(plain.body());
    } catch (IOException e) {
      throw new UncheckedIOException("Writing to memory failed", e);
    }
    return new Response(
            plain.status(), plain.contentType(), compressed.toByteArray(), plain.headers())
        .with("content-encoding", "gzip")
        .with("vary", "accept-encoding");
  }

  private static final class Fastest extends GZIPOutputStream {
    Fastest(ByteArrayOutputStream out) throws IOException {
      super(out, 8192);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
