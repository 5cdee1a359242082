package io.skep.adapter.tracing;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.Compressor;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.MessageWriter;
import io.skep.port.out.OutgoingProxy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/// Sends OTLP requests with the JDK's HTTP client. It replaces the SDK's sender, which does not
/// expose the header `Retry-After`.
final class OtlpHttpSender implements HttpSender {
  private static final int MAX_RESPONSE_BYTES = 4 << 20;

  private final HttpSenderConfig config;
  private final Consumer<Feedback> feedback;
  private final HttpClient client;

  @SuppressWarnings("ArrayRecordComponent") // The SDK's interface returns an array.
  private record Response(int getStatusCode, byte[] getResponseBody) implements HttpResponse {
    @Override
    public String getStatusMessage() {
      return Integer.toString(getStatusCode);
    }
  }

  /// @param feedback is called before the exporter gets the response
  OtlpHttpSender(HttpSenderConfig config, Consumer<Feedback> feedback) {
    this.config = config;
    this.feedback = feedback;
    var builder = HttpClient.newBuilder().connectTimeout(config.getConnectTimeout());
    SSLContext tls = config.getSslContext();
    if (tls != null) builder.sslContext(tls);
    client = builder.build();
  }

  @Override
  public void send(
      MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
    HttpRequest request;
    try {
      request = request(message);
    } catch (IOException e) {
      onError.accept(e);
      return;
    }
    var _ =
        client
            .sendAsync(
                request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES))
            .thenApply(this::read)
            .whenComplete(
                (response, error) -> {
                  if (error == null) onResponse.accept(response);
                  else onError.accept(error);
                });
  }

  private HttpRequest request(MessageWriter message) throws IOException {
    var request = HttpRequest.newBuilder(config.getEndpoint()).timeout(config.getTimeout());
    config
        .getHeadersSupplier()
        .get()
        .forEach((name, values) -> values.forEach(value -> request.header(name, value)));
    request.header("Content-Type", config.getContentType());
    // The JDK sends it to the proxy, and never through a tunnel.
    OutgoingProxy.Server proxy = OutgoingProxy.serverOf(config.getEndpoint());
    String authorization = proxy == null ? null : proxy.authorization();
    if (authorization != null) request.setHeader("Proxy-Authorization", authorization);
    Compressor compressor = config.getCompressor();
    if (compressor != null) request.header("Content-Encoding", compressor.getEncoding());
    var body = new ByteArrayOutputStream();
    try (OutputStream out = compressor == null ? body : compressor.compress(body)) {
      message.writeMessage(out);
    }
    return request.POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())).build();
  }

  private HttpResponse read(java.net.http.HttpResponse<byte[]> response) {
    if (response.statusCode() / 100 == 2) feedback.accept(Feedback.ofBody(response.body()));
    else
      response.headers().firstValue("Retry-After").map(Feedback::ofRetryAfter).ifPresent(feedback);
    return new Response(response.statusCode(), response.body());
  }

  @Override
  public CompletableResultCode shutdown() {
    client.shutdownNow();
    return CompletableResultCode.ofSuccess();
  }
}
