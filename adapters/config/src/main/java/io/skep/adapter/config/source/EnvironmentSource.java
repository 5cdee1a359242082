package io.skep.adapter.config.source;

import io.skep.adapter.config.Catalogue;
import io.skep.adapter.config.Distance;
import io.skep.adapter.config.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Settings from environment variables.
public final class EnvironmentSource {
  /// What Kubernetes puts into every container for a service by the name of zeebe-gateway or the
  /// like, what clients and web servers set, and what is read elsewhere. None of it is a key.
  private static final Pattern FOREIGN =
      Pattern.compile(
          "\\w+_SERVICE_HOST|\\w+_SERVICE_PORT(_\\w+)?|\\w+_PORT_\\d+_(TCP|UDP)(_\\w+)?"
              + "|(ZEEBE|CAMUNDA)_((GATEWAY_|GRPC_|REST_)?ADDRESS|LOG_LEVEL|AUTHORIZATION_SERVER_URL"
              + "|(IN)?SECURE_CONNECTION|(CLIENT|TOKEN|OAUTH|AUTH|BASIC_AUTH|SDK|MTLS|CA)_\\w+)"
              + "|ZEEBE_STANDALONE_GATEWAY|ZEEBE_RESTORE(_FROM_BACKUP_ID|_(FROM|TO)_TIMESTAMP)?"
              + "|SERVER_(SOFTWARE|NAME|PROTOCOL)");

  /// `management` and `server` are Spring Boot's, and `camunda` what Zeebe's keys are called since
  /// 8.8.
  private static final Pattern OURS =
      Pattern.compile("(zeebe|camunda|server|management|spring\\.security)\\..+", Pattern.DOTALL);

  private EnvironmentSource() {}

  /// The variables that may be keys.
  public static List<Setting> read(Map<String, String> variables, List<Catalogue> catalogues) {
    var settings = new ArrayList<Setting>();
    WordBreaks breaks = null;
    var guards = new RequirementNames(catalogues);
    // In order, so that a problem is told the same way each time.
    for (var variable : new TreeMap<>(variables).entrySet()) {
      String name = variable.getKey();
      // Containers can have variables that are named like keys in a file.
      boolean isDotted = name.indexOf('.') >= 0;
      String path = isDotted ? Paths.ofName(name) : Paths.ofVariable(name);
      // An exporter's arguments may have any name and value.
      boolean isArgument = path.contains(".exporters.") && path.contains(".args.");
      if (!isArgument && isForeign(name, variable.getValue())) continue;
      if (!isKey(path) && !guards.isNear(path)) continue;
      if (!isDotted && Paths.isSprings(path)) {
        if (breaks == null) breaks = new WordBreaks(catalogues);
        path = breaks.resolve(path);
      }
      settings.add(new Setting(path, name, variable.getValue(), "environment variable " + name));
    }
    return settings;
  }

  /// Whether the path is below one of the prefixes that hold configuration.
  public static boolean isKey(String path) {
    return OURS.matcher(path).matches() || Paths.isSkeps(path) || isOfProxy(path);
  }

  /// The other variables of Camunda's connector runtime stay its own, as it may run beside us.
  private static boolean isOfProxy(String path) {
    return path.startsWith("connector.")
        && path.matches(
            "connector\\.(https?\\.proxy\\.(host|port|scheme|user|password)|http\\.non\\.proxy\\.hosts)");
  }

  private static boolean isForeign(String name, String value) {
    boolean isLink = value.startsWith("tcp://") || value.startsWith("udp://");
    return (isLink && name.endsWith("_PORT")) || FOREIGN.matcher(name).matches();
  }

  /// Whether a variable below `ZEEBE_` is meant for a broker or gateway, as
  /// ZEEBE_BROKR_NETWORK_HOST is. Scripts and images keep others there, such as ZEEBE_VERSION.
  public static boolean isForServer(String path) {
    String[] parts = path.toLowerCase(Locale.ROOT).split("\\.", 3);
    return parts.length == 3
        && (Distance.between(parts[1], "broker") <= 2
            || Distance.between(parts[1], "gateway") <= 2);
  }
}
