package io.skep.adapter.rest.http;

/// Keeps pages of other sites from changing anything here. A browser sends what a page asks for to
/// whatever the browser can reach, and says in headers that scripts cannot set which page it was.
/// Programs do not send these.
final class CrossSite {
  private CrossSite() {}

  /// @throws Problem if the request comes from another site's page
  static void refuse(Request.Headers headers) {
    String site = headers.get("sec-fetch-site");
    if (site != null && !site.equals("same-origin") && !site.equals("none"))
      throw forbidden("Sec-Fetch-Site is '%s'".formatted(site));
    String origin = headers.get("origin");
    String host = headers.get("host");
    if (origin != null && !isOf(origin, host))
      throw forbidden("Origin is '%s' and Host '%s'".formatted(origin, host));
  }

  private static boolean isOf(String origin, String host) {
    return origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
  }

  private static Problem forbidden(String what) {
    return new Problem(
        403, "FORBIDDEN", "Expected no page of another site to ask for this, but " + what);
  }
}
