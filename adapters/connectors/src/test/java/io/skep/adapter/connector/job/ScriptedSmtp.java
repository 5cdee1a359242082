package io.skep.adapter.connector.job;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Supplier;

/// An SMTP server on loopback whose reply to a complete mail comes from the test.
final class ScriptedSmtp implements AutoCloseable {
  /// Closes the connection in place of a reply.
  static final String CUT = "";

  volatile String greeting = "250 mock";

  private final ServerSocket listener;
  private final Supplier<String> replies;

  ScriptedSmtp(Supplier<String> replies) {
    this.replies = replies;
    try {
      listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try (Socket socket = listener.accept()) {
        serve(socket);
      } catch (IOException _) {
        // The client has gone, or the server is closed.
      }
    }
  }

  private void serve(Socket socket) throws IOException {
    var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    boolean isInMail = false;
    write(socket, "220 mock");
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (isInMail && !line.equals(".")) continue;
      String reply = isInMail ? replies.get() : line.startsWith("EHLO") ? greeting : "250 ok";
      if (reply.equals(CUT)) return;
      isInMail = line.equals("DATA");
      write(socket, isInMail ? "354 continue" : reply);
    }
  }

  private static void write(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\r\n").getBytes(US_ASCII));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
