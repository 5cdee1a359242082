package io.skep.adapter.connector.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;
import org.apache.hc.core5.http.impl.EnglishReasonPhraseCatalog;

/// An HTTP server on loopback that sends just the bytes that a test gives it.
public final class MockServer implements AutoCloseable {
  /// Leaves the client waiting.
  public static final Response SILENCE = _ -> {};

  private final ServerSocket listener;
  private final Thread acceptor;
  private final List<Socket> connections = new CopyOnWriteArrayList<>();
  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Semaphore arrivals = new Semaphore(0);

  private volatile Function<Request, Response> otherwise = _ -> response(200, "");

  /// Writes what a request gets.
  public interface Response {
    void write(OutputStream out) throws IOException, InterruptedException;
  }

  /// A request as it came.
  ///
  /// @param line without the protocol
  public record Request(String line, List<String> headers, String body) {
    /// Empty if there is none.
    public String header(String name) {
      return headers.stream()
          .filter(header -> header.regionMatches(true, 0, name + ":", 0, name.length() + 1))
          .map(header -> header.substring(name.length() + 1).strip())
          .findFirst()
          .orElse("");
    }
  }

  public MockServer() {
    this(ServerSocketFactory.getDefault());
  }

  /// With TLS it asks clients for a certificate.
  public MockServer(ServerSocketFactory factory) {
    try {
      listener = factory.createServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (listener instanceof SSLServerSocket secure) secure.setNeedClientAuth(true);
    acceptor = Thread.startVirtualThread(this::accept);
  }

  public static Response response(int status, String body, String... headers) {
    return response(status, body.getBytes(UTF_8), List.of(headers));
  }

  public static Response response(int status, byte[] body, List<String> headers) {
    var head = new StringBuilder("HTTP/1.1 " + status + " ");
    head.append(
            status == 302 ? "Found" : EnglishReasonPhraseCatalog.INSTANCE.getReason(status, null))
        .append("\r\n");
    headers.forEach(header -> head.append(header).append("\r\n"));
    if (status != 204 && status != 304) head.append("Content-Length: " + body.length + "\r\n");
    return out -> {
      var all = new ByteArrayOutputStream();
      all.writeBytes((head + "\r\n").getBytes(ISO_8859_1));
      all.writeBytes(body);
      all.writeTo(out);
    };
  }

  /// For the next requests; those beyond get an empty 200.
  public void answer(Response... next) {
    responses.addAll(List.of(next));
  }

  /// For the requests beyond those of [#answer].
  public void otherwise(Function<Request, Response> responder) {
    otherwise = responder;
  }

  public int port() {
    return listener.getLocalPort();
  }

  public String url(String path) {
    return "http://127.0.0.1:" + port() + path;
  }

  public List<Request> requests() {
    return requests;
  }

  public void awaitRequests(int count) throws InterruptedException {
    if (!arrivals.tryAcquire(count, 1, TimeUnit.MINUTES)) throw new AssertionError(requests);
  }

  private void accept() {
    try {
      while (true) {
        Socket connection = listener.accept();
        connections.add(connection);
        Thread.startVirtualThread(() -> serve(connection));
      }
    } catch (IOException _) {
      // Closed.
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      var in = new BufferedInputStream(connection.getInputStream());
      for (String line = line(in); !line.isEmpty(); line = line(in)) {
        var headers = new ArrayList<String>();
        for (String header = line(in); !header.isEmpty(); header = line(in)) headers.add(header);
        String length = new Request("", headers, "").header("Content-Length");
        byte[] body = in.readNBytes(length.isEmpty() ? 0 : Integer.parseInt(length));
        var request = new Request(line.replace(" HTTP/1.1", ""), headers, text(body));
        requests.add(request);
        Response next = responses.poll();
        arrivals.release();
        (next == null ? otherwise.apply(request) : next).write(connection.getOutputStream());
      }
    } catch (IOException | InterruptedException _) {
      // The client has gone.
    }
  }

  /// What is no UTF-8 is shown as Latin-1 behind a mark.
  private static String text(byte[] body) {
    String text = new String(body, UTF_8);
    return text.contains("\uFFFD") ? "Latin-1: " + new String(body, ISO_8859_1) : text;
  }

  private static String line(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int c = in.read(); c >= 0 && c != '\n'; c = in.read())
      if (c != '\r') line.append((char) c);
    return line.toString();
  }

  @Override
  public void close() {
    try {
      listener.close();
      // The port takes connections until the thread that waits for one has returned.
      acceptor.join();
      for (Socket connection : connections) connection.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
