package io.skep.adapter.rest.console;

import java.util.List;
import java.util.stream.Collectors;

/// Writes the Content-Security-Policy of the console's page.
final class PagePolicy {
  /// The six `style` attributes in the watermark of dmn-js, whose licence forbids changing it. The
  /// browser test of decisions fails with the new hash if a version has others.
  private static final String WATERMARK_STYLES =
      String.join(
          " ",
          "'sha256-CA/eh4+2R0J7cEQ14gBMtx834RIOjzMUqCM+evtrkp4='",
          "'sha256-r3vOsuepBDg6tz/cOusiNJ9Y4Lp9hGQTT7pzDks1Xxc='",
          "'sha256-JpvvTIK7ulxf/3oA+AUuVbO9Labs8npGWGm9X9nGIWw='",
          "'sha256-9OIpRRx0bq4t4s2zyqbocMNwedniLDaxLB+FlLIjNgM='",
          "'sha256-GAdrtwahSjGXI0UQQnfyEVtPn+wfgQxvyrjyQuByfuU='",
          "'sha256-ZG9bHUWWXDZyu7zfItuLwGK+cah/hweM0RfXpZpxZVM='");

  /// The `style` attributes that the editors parse from text: two of the properties panels, and one
  /// of a dragged row in a decision table.
  private static final String EDITOR_STYLES =
      String.join(
          " ",
          "'sha256-nR5hyLltSjfvi2rqC26RbcredWrJvTaPA1yqPX96jpY='",
          "'sha256-LIWyuNLBDBQuKJLr4mOx2cFEzHX9lM0BrbfcAAzCvSU='",
          "'sha256-T+dPSjRVHalDc/mwQm0/E2bredKPUxLfYOuU3MOV1BE='");

  private PagePolicy() {}

  /// The page may load only from its own server, may run no inline script, and may not be framed.
  /// `blob:` is for PDF documents, which it fetches with the user's authorization.
  ///
  /// @param formHosts origins from which images and frames may come as well
  static String of(List<String> formHosts) {
    String hosts = formHosts.stream().map(host -> " " + host).collect(Collectors.joining());
    return String.join(
        "; ",
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "style-src-attr 'unsafe-hashes' " + WATERMARK_STYLES + " " + EDITOR_STYLES,
        "font-src 'self' data:",
        "img-src 'self' data:" + hosts,
        "frame-src blob:" + hosts,
        "object-src blob:",
        "connect-src 'self'",
        "base-uri 'none'",
        "form-action 'none'",
        "frame-ancestors 'none'");
  }
}
