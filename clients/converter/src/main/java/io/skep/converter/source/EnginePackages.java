package io.skep.converter.source;

import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Which of the engine's packages and classes an application can still use with the starter.
final class EnginePackages {
  private static final Pattern VENDOR =
      Pattern.compile("org\\.(?:camunda|operaton|cibseven)\\.((?:bpm|spin|connect)\\..+)");

  private static final Pattern PLUGIN =
      Pattern.compile(
          ".*\\.\\w*(EnginePlugin|BpmnParseListener|CommandInterceptor|HistoryEventHandler|IncidentHandler)");

  /// Utilities such as `ClockUtil` work without an engine.
  private static final Pattern INTERNAL = Pattern.compile("bpm\\.engine\\.impl\\.(?!util\\.).+");

  /// A list of what works, so that an unknown package is reported.
  private static final Pattern SUPPORTED =
      Pattern.compile(
          String.join(
              "|",
              "bpm\\.engine\\.(?!(spring|rest|cdi)\\.|ProcessEngine(s|Configuration)\\b).+",
              "bpm\\.(model|client|dmn)\\..+",
              "bpm\\.spring\\.boot\\.starter\\.annotation\\..+",
              "bpm\\.spring\\.boot\\.starter\\.event\\.(PostDeploy|PreUndeploy|Task|Execution)Event",
              "spin\\.(?!spi\\.).+"));

  private EnginePackages() {}

  /// The name without `org.VENDOR.`; null if it is not the engine's.
  static @Nullable String relativeName(String name) {
    Matcher vendor = VENDOR.matcher(name);
    return vendor.matches() ? vendor.group(1) : null;
  }

  /// Returns null if the application can use the class or package.
  static @Nullable Finding check(String name, String relativeName, int line) {
    if (PLUGIN.matcher(relativeName).matches())
      return review(
          line,
          "'%s' extends the embedded engine, and engine plugins have no effect with the starter."
              .formatted(name),
          "Move what the plugin does into listeners in the models, an exporter or the cluster's configuration, or remove it.");
    if (INTERNAL.matcher(relativeName).matches())
      return review(
          line,
          "'%s' is internal to the engine, and no engine runs in the application.".formatted(name),
          "If this code needs a running engine, as a plugin or a command does, replace it with the public API or remove it.");
    if (SUPPORTED.matcher(relativeName).matches()) return null;
    return review(
        line,
        "'%s' needs the embedded engine or its container, which the starter does not start."
            .formatted(name),
        "Remove the code that sets up or extends the engine, and inject the services that you need.");
  }

  private static Finding review(int line, String message, String advice) {
    return new Finding(Severity.REVIEW, "", line, message, advice);
  }
}
