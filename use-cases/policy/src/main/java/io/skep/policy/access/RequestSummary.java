package io.skep.policy.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Describes an administrative request for the audit log. Of its query and body it keeps names,
/// numbers and booleans, but no text, which could be a password or personal data.
public final class RequestSummary {
  private static final Pattern PLAIN_PARAMETER = Pattern.compile("\\w+=(?:true|false|\\d+)");
  private static final Pattern PLAIN_JSON =
      Pattern.compile("[\\[{](?:\"\\w++\":|true|false|[-\\d\\[\\]{},])*+");

  /// An audit entry has no room for a longer body.
  private static final int MAX_BODY_BYTES = 1_024;

  private RequestSummary() {}

  /// Returns a text such as `POST /actuator/backups {"backupId":7}`.
  ///
  /// @param query without the question mark; may be empty
  /// @param body left out as a whole if it has a text value or is not JSON
  public static String of(String method, String path, String query, byte[] body) {
    var parameters = new StringJoiner("&", "?", "").setEmptyValue("");
    for (String each : query.split("&", -1))
      if (PLAIN_PARAMETER.matcher(each).matches()) parameters.add(each);
    String json = body.length > MAX_BODY_BYTES ? "" : new String(body, UTF_8).replaceAll("\\s", "");
    String request = method + " " + path + parameters;
    return PLAIN_JSON.matcher(json).matches() ? request + " " + json : request;
  }
}
