package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.ConnectorException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// A TCP connection for a protocol other than HTTP, to an address that the [HostGuard] approved. It
/// uses no proxy, and is closed when its time is up. For one thread.
public final class GuardedConnection implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MS = 20_000;

  /// Mail servers scan a message before they confirm it.
  private static final int READ_TIMEOUT_MS = 120_000;

  /// Libraries read a reply into memory, however long it is.
  private static final int MAX_RECEIVED_BYTES = 1 << 20;

  private final HostGuard guard;
  private final Thread deadline;
  private volatile Socket plain = new LimitedSocket();
  private volatile boolean hasExpired;
  private Socket socket = plain;

  /// Starts the time, but does not connect yet.
  public GuardedConnection(HostGuard guard, Duration maxDuration) {
    this.guard = guard;
    deadline = Thread.ofVirtual().name("connector-deadline").start(() -> expireAfter(maxDuration));
  }

  /// Connects to the first approved address of the host that accepts the connection.
  ///
  /// @param isTls whether to start with a TLS handshake, which verifies the host name
  /// @throws ConnectorException with [HostGuard#REFUSED] if the host is not allowed
  public void connect(String host, int port, boolean isTls) throws IOException {
    var failure = new IOException("the time is up");
    for (InetAddress address : guard.addresses(host, port)) {
      plain = new LimitedSocket();
      if (hasExpired) break;
      try {
        // With the name, so that STARTTLS verifies it and not the result of a reverse lookup.
        var named = InetAddress.getByAddress(host, address.getAddress());
        plain.connect(new InetSocketAddress(named, port), CONNECT_TIMEOUT_MS);
      } catch (IOException e) {
        plain.close();
        failure = e;
        continue;
      }
      plain.setSoTimeout(READ_TIMEOUT_MS);
      socket = isTls ? secure(host, port) : plain;
      return;
    }
    throw failure;
  }

  private Socket secure(String host, int port) throws IOException {
    var factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    var secure = (SSLSocket) factory.createSocket(plain, host, port, true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  /// Receives the socket of a connection.
  @FunctionalInterface
  public interface Client<E extends Exception> {
    void use(Socket socket) throws E;
  }

  /// Passes the connected socket to a protocol library.
  public <E extends Exception> void attach(Client<E> client) throws E {
    client.use(socket);
  }

  /// This side's address as RFC 5321 writes it, such as `[10.0.0.7]`.
  public String localAddressLiteral() {
    InetAddress local = plain.getLocalAddress();
    String text = local.getHostAddress().replaceFirst("%.*", "");
    return local instanceof Inet6Address ? "[IPv6:" + text + "]" : "[" + text + "]";
  }

  /// Whether the connection was closed because its time was up.
  public boolean hasExpired() {
    return hasExpired;
  }

  private void expireAfter(Duration maxDuration) {
    try {
      Thread.sleep(maxDuration);
      hasExpired = true;
      closeSocket();
    } catch (InterruptedException _) {
      // The connection was closed in time.
    }
  }

  private void closeSocket() {
    try {
      plain.close();
    } catch (IOException _) {
      // Nothing more is sent or read.
    }
  }

  @Override
  public void close() {
    deadline.interrupt();
    closeSocket();
  }

  private static final class LimitedSocket extends Socket {
    private long receivedBytes;

    LimitedSocket() {
      super(Proxy.NO_PROXY);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read() throws IOException {
          count(1);
          return super.read();
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          int read = super.read(into, offset, length);
          count(Math.max(0, read));
          return read;
        }
      };
    }

    private void count(int bytes) throws IOException {
      receivedBytes += bytes;
      if (receivedBytes > MAX_RECEIVED_BYTES)
        throw new IOException("the server sent more than %d bytes".formatted(MAX_RECEIVED_BYTES));
    }
  }
}
