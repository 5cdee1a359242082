package io.skep.adapter.connector.http;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.jspecify.annotations.Nullable;

/// A request to another host.
///
/// @param method in upper case
/// @param body repeatable; `null` for none
/// @param connectTimeout zero for as long as the whole call may take
/// @param readTimeout the longest silence; zero likewise
/// @param tls `null` for the JVM's authorities, without a certificate of the client
public record Call(
    String method,
    URI uri,
    List<Header> headers,
    @Nullable HttpEntity body,
    Duration connectTimeout,
    Duration readTimeout,
    boolean followsRedirects,
    @Nullable SSLContext tls) {

  /// The headers that appear to carry a credential, as one text; empty if there are none.
  public static String credentialsIn(List<Header> headers) {
    return headers.stream()
        .filter(header -> header.getName().matches("(?i).*(auth|api-?key|token|subscription).*"))
        // A signature differs for each request.
        .map(header -> header.getValue().replaceFirst(", *Signature=.*", ""))
        .collect(Collectors.joining("\n"));
  }

  /// The same with other headers.
  public Call with(List<Header> others) {
    return new Call(method, uri, others, body, connectTimeout, readTimeout, followsRedirects, tls);
  }

  /// Without the address and the headers, which may have secrets.
  @Override
  public String toString() {
    return method + " " + uri.getHost();
  }
}
