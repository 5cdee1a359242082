package io.skep.adapter.access;

import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URL;

/// Connects to identity providers with the JVM's default proxy and trust. It connects before Nimbus
/// reads a status, because Nimbus would take a proxy's refusal of `CONNECT` for the provider's.
public final class ProviderConnections {
  private ProviderConnections() {}

  /// Reads documents of up to `maxBytes`.
  static DefaultResourceRetriever retriever(int timeoutMs, int maxBytes) {
    return new DefaultResourceRetriever(timeoutMs, timeoutMs, maxBytes) {
      @Override
      protected HttpURLConnection openHTTPConnection(URL url) throws IOException {
        HttpURLConnection connection = super.openHTTPConnection(url);
        connection.setConnectTimeout(timeoutMs);
        connection.setReadTimeout(timeoutMs);
        connection.connect();
        return connection;
      }
    };
  }

  /// Sends a request, and returns the provider's response.
  ///
  /// @throws IOException also if a proxy refuses
  public static HTTPResponse send(HTTPRequest request) throws IOException {
    HTTPResponse response =
        new HTTPRequest(request.getMethod(), request.getURL()) {
          @Override
          public HttpURLConnection toHttpURLConnection() throws IOException {
            HttpURLConnection connection = request.toHttpURLConnection();
            connection.connect();
            return connection;
          }
        }.send();
    if (response.getStatusCode() == HttpURLConnection.HTTP_PROXY_AUTH)
      throw new IOException("the proxy refused the call with status 407");
    return response;
  }
}
