package io.skep.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.api.ClientException;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.Request;
import io.skep.api.Response;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// An address from which the bundle reads pages.
///
/// @param tls `null` for the JDK's certificates
/// @param timeout for each page
record PageSource(
    URI address, Credentials credentials, @Nullable SSLContext tls, Duration timeout) {
  /// The redacted pages, and a sentence for each page that is missing.
  record Collected(URI address, Map<BundlePage, String> pages, List<String> missing) {}

  /// Reads one page after the other. A failure only makes pages missing.
  Collected read(List<BundlePage> wanted) {
    var pages = new LinkedHashMap<BundlePage, String>();
    var missing = new ArrayList<String>();
    try (var connection = new Connection(address, credentials, tls, timeout, timeout)) {
      for (BundlePage page : wanted) {
        String failure;
        try {
          Response response = connection.send(Request.download(page.path()));
          if (page.isIn(response.status())) {
            pages.put(page, page.redaction().apply(new String(response.body(), UTF_8)));
            continue;
          }
          failure = refusal(response.status());
        } catch (ConnectException | HttpConnectTimeoutException _) {
          missing.add("%s is unreachable".formatted(address));
          break;
        } catch (IOException | IllegalArgumentException | ClientException | Problem e) {
          failure = e.getMessage() == null ? e.toString() : e.getMessage();
        }
        missing.add("%s%s: %s".formatted(address, page.path(), failure));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted while reading from " + address, e);
    }
    return new Collected(address, pages, missing);
  }

  private static String refusal(int status) {
    return switch (status) {
      case 401, 403 ->
          "status %d. It needs an administrator's credentials, which are sent only to the addresses that you give"
              .formatted(status);
      case 404 ->
          "status 404. The page is not exposed, or this process or release does not have it";
      default -> "status " + status;
    };
  }
}
