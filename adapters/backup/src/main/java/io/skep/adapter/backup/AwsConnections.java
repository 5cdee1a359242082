package io.skep.adapter.backup;

import io.skep.port.out.OutgoingProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.URI;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpConfigurationOption;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/// Connects the AWS SDK through the [OutgoingProxy]. Without one, the SDK reads the usual variables
/// and system properties itself. It is public because the SDK creates it by its name.
public final class AwsConnections implements SdkHttpService {
  /// The builder for an S3 client. The clients that the SDK creates for credentials get the same.
  static SdkHttpClient.Builder<?> builder() {
    if (OutgoingProxy.current() != null)
      System.setProperty(
          SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), AwsConnections.class.getName());
    return new AwsConnections().createHttpClientBuilder();
  }

  @Override
  public SdkHttpClient.Builder<?> createHttpClientBuilder() {
    return OutgoingProxy.current() == null ? UrlConnectionHttpClient.builder() : new Builder();
  }

  private static final class Builder implements SdkHttpClient.Builder<Builder> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      // A client without a proxy of its own asks the JVM's default selector.
      SdkHttpClient usual =
          UrlConnectionHttpClient.builder()
              .proxyConfiguration(
                  proxy ->
                      proxy.useSystemPropertyValues(false).useEnvironmentVariablesValues(false))
              .buildWithDefaults(defaults);
      AttributeMap options = defaults.merge(SdkHttpConfigurationOption.GLOBAL_HTTP_DEFAULTS);
      return new Client(usual, UrlConnectionHttpClient.create(uri -> openPlain(uri, options)));
    }
  }

  /// Opens a connection for an `http:` request through the proxy. The JDK cannot repeat an upload,
  /// so it must neither wait for a challenge, nor reuse a connection that the proxy has closed.
  private static HttpURLConnection openPlain(URI uri, AttributeMap options) {
    try {
      var connection = (HttpURLConnection) uri.toURL().openConnection();
      connection.setConnectTimeout(
          (int) options.get(SdkHttpConfigurationOption.CONNECTION_TIMEOUT).toMillis());
      connection.setReadTimeout(
          (int) options.get(SdkHttpConfigurationOption.READ_TIMEOUT).toMillis());
      // The JDK shares connections only among requests with the same authenticator.
      connection.setAuthenticator(new Authenticator() {});
      OutgoingProxy.Server proxy = OutgoingProxy.serverOf(uri);
      String authorization = proxy == null ? null : proxy.authorization();
      if (authorization != null)
        connection.setRequestProperty("Proxy-Authorization", authorization);
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// @param plain for `http:` requests through the proxy
  private record Client(SdkHttpClient usual, SdkHttpClient plain) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      URI uri = request.httpRequest().getUri();
      OutgoingProxy.Server proxy = OutgoingProxy.serverOf(uri);
      if (proxy == null || !uri.getScheme().equals("http")) return usual.prepareRequest(request);
      return new PlainRequest(plain.prepareRequest(request), proxy);
    }

    @Override
    public String clientName() {
      return usual.clientName();
    }

    @Override
    public void close() {
      usual.close();
      plain.close();
    }
  }

  private record PlainRequest(ExecutableHttpRequest request, OutgoingProxy.Server proxy)
      implements ExecutableHttpRequest {
    @Override
    public HttpExecuteResponse call() throws IOException {
      HttpExecuteResponse response = request.call();
      if (response.httpResponse().statusCode() != HttpURLConnection.HTTP_PROXY_AUTH)
        return response;
      request.abort();
      throw new IOException("the proxy %s refused the call with status 407".formatted(proxy));
    }

    @Override
    public void abort() {
      request.abort();
    }
  }
}
