package io.skep.adapter.connector.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.http.GuardedHttp;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// Reads server-sent events, and never waits for more than the next one. For one thread.
final class EventStream {
  private final InputStream in;
  private final int maxBytes;
  private int bytes;
  private boolean followsReturn;

  /// An event with data.
  ///
  /// @param name `message` if the server gave none
  record Event(String name, String data) {}

  /// Reads from a stream, which stays open.
  ///
  /// @param maxBytes of the whole stream
  EventStream(InputStream in, int maxBytes) {
    this.in = new BufferedInputStream(in);
    this.maxBytes = maxBytes;
  }

  /// The next event; `null` at the end of the stream, where an unfinished event is discarded.
  ///
  /// @throws ConnectorException if the stream is too large
  /// @throws UncheckedIOException if it breaks
  @Nullable Event next() {
    String name = "";
    var data = new StringBuilder();
    for (String line = line(); line != null; line = line()) {
      if (line.isEmpty()) {
        if (data.length() > 1)
          return new Event(name.isEmpty() ? "message" : name, data.substring(1));
        name = "";
        data.setLength(0);
      }
      String[] field = line.split(": ?", 2);
      String value = field.length == 2 ? field[1] : "";
      if (field[0].equals("event")) name = value;
      if (field[0].equals("data")) data.append('\n').append(value);
    }
    return null;
  }

  private @Nullable String line() {
    var line = new ByteArrayOutputStream();
    for (int next = read(); next >= 0; next = read()) {
      boolean endsPair = followsReturn && next == '\n';
      followsReturn = next == '\r';
      if (endsPair) continue;
      if (next == '\r' || next == '\n') return line.toString(UTF_8);
      line.write(next);
    }
    return null;
  }

  private int read() {
    try {
      int next = in.read();
      if (next < 0 || ++bytes <= maxBytes) return next;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new ConnectorException(
        GuardedHttp.TOO_LARGE,
        "Expected a response of at most %d bytes, but it has more".formatted(maxBytes));
  }
}
