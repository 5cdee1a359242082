package io.skep.adapter.rest.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.http.LocalRequests;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Admits only requests of the console in a browser on this machine. This is stricter than
/// [io.skep.http.BrowserGuard], which lets programs, proxies and the configured hosts pass: neither
/// a bind address nor an allowed host may expose the developer's files.
///
/// In a container, the client's address proves nothing: a port mapping gives the developer's
/// browser a foreign address, and some mappings give every caller 127.0.0.1. A secret takes its
/// place there.
final class LocalConsole {
  /// Names that DNS cannot point elsewhere, which rules out DNS rebinding.
  private static final Pattern LOCAL_HOST =
      Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d{1,5})?");

  private final @Nullable String secret;

  /// @param secret what every request must present; `null` to admit local addresses instead
  LocalConsole(@Nullable String secret) {
    this.secret = secret;
  }

  /// @throws Problem with status 403 for any other request
  void check(RequestHead head) {
    if (secret == null) checkAddress(head);
    else checkSecret(secret, head.header("x-skep-folder-secret"));
    String host = head.host();
    if (host == null || !LOCAL_HOST.matcher(host).matches())
      throw refusal("Host is '%s'".formatted(host));
    String site = head.header("sec-fetch-site");
    if (site != null && !site.equals("same-origin"))
      throw refusal("Sec-Fetch-Site is '%s'".formatted(site));
    String origin = head.header("origin");
    String own = (head.peers().isTls() ? "https://" : "http://") + host;
    if (origin != null && !origin.equalsIgnoreCase(own))
      throw refusal("Origin is '%s'".formatted(origin));
    // Another origin can add a header only with CORS, which this server never grants.
    if (!"skep-console".equals(head.header("x-requested-with")))
      throw refusal("the console has not sent it");
  }

  private static void checkAddress(RequestHead head) {
    Optional<String> remote = LocalRequests.whyNotLocal(head);
    if (remote.isPresent()) throw refusal(remote.get());
  }

  private static void checkSecret(String expected, @Nullable String given) {
    if (given != null && MessageDigest.isEqual(expected.getBytes(UTF_8), given.getBytes(UTF_8)))
      return;
    throw new Problem(
        403,
        "FORBIDDEN",
        "Expected the secret from the editor's link, but it is %s. Open the link that skep dev printed at its latest start"
            .formatted(given == null ? "missing" : "wrong"));
  }

  private static Problem refusal(String why) {
    return new Problem(
        403,
        "FORBIDDEN",
        "Expected a request of the console at localhost on the machine that runs skep dev, but %s. Open the console at localhost on that machine, without a proxy. In a container, run skep dev --container"
            .formatted(why));
  }
}
