package io.skep.adapter.tracing;

import io.skep.port.out.OutgoingProxy;
import java.security.cert.CertPathBuilderException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Explains a failure that is due to a proxy or a certificate, without naming a host.
final class Obstacles {
  /// The texts of the JDK's HTTP client and of Netty for a refused `CONNECT`.
  private static final Pattern REFUSAL =
      Pattern.compile("^Tunnel failed, got: (\\d{3})|^http, .* => .*, status: (\\d{3})");

  private Obstacles() {}

  static String refusal(String status) {
    return "the proxy refused the call with status " + status;
  }

  /// `null` if the failure has another cause.
  static @Nullable String of(@Nullable Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertPathBuilderException)
        return "its certificate is not from a trusted authority. Add the authority to "
            + OutgoingProxy.CA_FILE_KEY;
      Matcher status = REFUSAL.matcher(String.valueOf(cause.getMessage()));
      if (status.find()) return refusal(status.group(status.group(1) == null ? 2 : 1));
    }
    return null;
  }
}
