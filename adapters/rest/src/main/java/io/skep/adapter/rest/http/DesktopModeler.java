package io.skep.adapter.rest.http;

import io.skep.http.RequestHead;
import java.util.Locale;
import java.util.regex.Pattern;

/// Recognizes the deployments and starts of the Camunda Modeler. It is an Electron application
/// whose page is a local file, so its requests have the headers of a cross-site request.
final class DesktopModeler {
  private static final Pattern CALLS =
      Pattern.compile(
          "/engine-rest(/engine/default)?/(deployment/create|process-definition/[^/]+/start)");

  private DesktopModeler() {}

  /// A web page cannot send such a request: its `POST` names its origin or `null`, and it could
  /// replace the user agent for another site only with CORS, which is never granted.
  static boolean hasSent(RequestHead head) {
    String agent = head.header("user-agent");
    if (agent == null || !isOfModeler(agent)) return false;
    String origin = head.header("origin");
    return (origin == null || origin.equals("file://"))
        && head.method().equals("POST")
        && CALLS.matcher(head.target().path()).matches();
  }

  /// Electron adds the application's name, such as `camunda-modeler/5.30.0`. Other Electron
  /// applications, browsers among them, may display local files that the user does not trust.
  private static boolean isOfModeler(String agent) {
    return agent.contains(" Electron/") && agent.toLowerCase(Locale.ROOT).contains("modeler/");
  }
}
