package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.ConnectorException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.hc.client5.http.utils.URIUtils;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/// Makes the call that a redirect asks for.
final class Redirects {
  static final int MOST = 10;
  static final String FAILED = "REDIRECT_FAILED";

  private static final Set<Integer> STATUSES = Set.of(301, 302, 303, 307, 308);

  /// Any other header may be a credential.
  private static final Set<String> HARMLESS =
      Set.of("accept", "accept-language", "accept-encoding", "user-agent", "range");

  private Redirects() {}

  /// `null` if the response is no redirect, or one that would take the body to another origin:
  /// bodies have credentials too.
  ///
  /// @param followed how many redirects have led to this call
  static @Nullable Call next(Call call, HttpResponse response, int followed) {
    Header location = response.getFirstHeader("Location");
    int status = response.getCode();
    if (!STATUSES.contains(status) || location == null) return null;
    URI target = target(call.uri(), location.getValue());
    boolean isSameOrigin = origin(target).equals(origin(call.uri()));
    boolean becomesGet =
        status == 303
            ? !call.method().equals("HEAD")
            : status < 303 && call.method().equals("POST");
    if (!isSameOrigin && !becomesGet && call.body() != null) return null;
    if (followed == MOST)
      throw new ConnectorException(
          FAILED, "Expected at most %d redirects, but got more".formatted(MOST));
    List<Header> headers =
        call.headers().stream()
            .filter(
                header -> {
                  String name = header.getName().toLowerCase(Locale.ROOT);
                  return isSameOrigin
                      ? !(becomesGet && name.startsWith("content-"))
                      : HARMLESS.contains(name);
                })
            .toList();
    return new Call(
        becomesGet ? "GET" : call.method(),
        target,
        headers,
        becomesGet ? null : call.body(),
        call.connectTimeout(),
        call.readTimeout(),
        true,
        isSameOrigin ? call.tls() : null);
  }

  /// Waits for as long as a redirect asks before it is followed.
  ///
  /// @throws ConnectorException if that is too long to wait within a call
  static void awaitRetryAfter(HttpResponse redirect) {
    Duration pause = RetryAfter.of(redirect, Instant.now());
    if (pause == null) return;
    if (pause.compareTo(RetryAfter.LONG_PAUSE) >= 0) {
      throw new ConnectorException(
          FAILED,
          "Expected a redirect that can be followed now, but its Retry-After is %d seconds"
              .formatted(pause.toSeconds()));
    }
    RetryAfter.sleep(pause);
  }

  private static URI target(URI from, String location) {
    try {
      return URIUtils.resolve(from, new URI(location.replace(" ", "%20")));
    } catch (URISyntaxException | IllegalArgumentException _) {
      throw new ConnectorException(
          FAILED, "Expected a redirect to an address, but its Location is none");
    }
  }

  private static String origin(URI uri) {
    var host = GuardedHttp.hostOf(uri);
    return host.toURI().toLowerCase(Locale.ROOT);
  }
}
