package io.skep.adapter.connector.http;

import java.io.IOException;
import java.io.InputStream;
import org.apache.hc.client5.http.classic.ExecChain;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponseFactory;
import org.apache.hc.core5.http.impl.io.DefaultClassicHttpResponseFactory;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;

/// Keeps the status of a response that the HTTP library then rejects, for example for an unknown
/// `Content-Encoding` or too many headers. The library reports these like a failed connection,
/// although the server has processed the request.
final class ResponseHeads implements HttpResponseFactory<ClassicHttpResponse> {
  private static final String HEAD = ResponseHeads.class.getName();
  private static final String SENT = HEAD + ".sent";

  /// The parser is given no context, but runs on the thread that sends.
  private static final ThreadLocal<HttpContext> EXCHANGE = new ThreadLocal<>();

  /// Wraps the exchange with the target, which leaves out the response to a proxy's `CONNECT`.
  static ClassicHttpResponse watch(
      ClassicHttpRequest request, ExecChain.Scope scope, ExecChain chain)
      throws IOException, HttpException {
    scope.clientContext.removeAttribute(HEAD);
    scope.clientContext.setAttribute(SENT, true);
    EXCHANGE.set(scope.clientContext);
    try {
      return chain.proceed(request, scope);
    } finally {
      EXCHANGE.remove();
    }
  }

  /// Whether the connection was ready, so that the server may have received the request.
  static boolean hasBegunToSend(HttpContext context) {
    return context.getAttribute(SENT) != null;
  }

  /// The response whose status line has arrived, with a body that throws the failure.
  ///
  /// @throws IOException the failure itself, if no status line has arrived
  static ClassicHttpResponse recover(HttpContext context, IOException failure) throws IOException {
    if (!(context.getAttribute(HEAD) instanceof ClassicHttpResponse response)) throw failure;
    var body =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw failure;
          }

          @Override
          public int read(byte[] to, int at, int most) throws IOException {
            throw failure;
          }
        };
    response.setEntity(new InputStreamEntity(body, null));
    return response;
  }

  @Override
  public ClassicHttpResponse newHttpResponse(int status, @Nullable String reason) {
    var response = DefaultClassicHttpResponseFactory.INSTANCE.newHttpResponse(status, reason);
    HttpContext context = EXCHANGE.get();
    if (context != null && status >= 200) context.setAttribute(HEAD, response);
    return response;
  }

  @Override
  public ClassicHttpResponse newHttpResponse(int status) {
    return newHttpResponse(status, null);
  }
}
