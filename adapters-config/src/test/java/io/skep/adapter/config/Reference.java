package io.skep.adapter.config;

import io.skep.adapter.config.keys.AuditKeys;
import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.ConnectorKeys;
import io.skep.adapter.config.keys.DocumentKeys;
import io.skep.adapter.config.keys.ExposureKeys;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.GuardKeys;
import io.skep.adapter.config.keys.HistoryKeys;
import io.skep.adapter.config.keys.HttpTlsKeys;
import io.skep.adapter.config.keys.ListenerKeys;
import io.skep.adapter.config.keys.MemberKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.config.keys.PartitioningKeys;
import io.skep.adapter.config.keys.PersonalDataKeys;
import io.skep.adapter.config.keys.ProcessTestKeys;
import io.skep.adapter.config.keys.RecordKeys;
import io.skep.adapter.config.keys.RestKeys;
import io.skep.adapter.config.keys.RestoreKeys;
import io.skep.adapter.config.keys.SecretKeys;
import io.skep.adapter.config.keys.SecurityKeys;
import io.skep.adapter.config.keys.TracingKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.AuthenticationKeys;
import io.skep.adapter.config.keys.access.SignInKeys;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The reference of all keys, as `docs/reference/configuration.md` has it. A test holds the two
/// together.
final class Reference {
  private static final String INTRODUCTION =
      """
      # Configuration

      <!-- Generated from the keys that Skep reads. Do not edit. To update it, run
      mvn -pl adapters-config -am test -Dtest=ReferenceTest -Dreference.write -Dsurefire.failIfNoSpecifiedTests=false -->

      Skep reads Zeebe's configuration keys. It takes each value from the first of these sources that sets it:

      1. the command line: `bin/skep broker --zeebe.broker.data.directory=/var/lib/skep`
      2. `SPRING_APPLICATION_JSON`, then a JVM system property: `JAVA_OPTS=-Dzeebe.broker.data.directory=/var/lib/skep`
      3. an environment variable: `ZEEBE_BROKER_DATA_DIRECTORY=/var/lib/skep`
      4. a YAML file: the file given by `--config FILE`, otherwise by `SKEP_CONFIG`, otherwise `config/skep.yaml` or
         `config/application.yaml` (or `.yml`) in the working directory or the installation directory
      5. the default

      `bin/skep config` and `bin/skep config gateway` show the effective values and the source of each.

      ## Syntax

      - In files, command-line options and system properties, key names ignore case, `-` and `_`: `commandApi`,
        `commandAPI`, `command-api` and `command_api` are the same key. In environment variables, `_` only replaces
        the dot: write `COMMANDAPI`, not `COMMAND_API`. Under `CAMUNDA_`, `SERVER_` and `MANAGEMENT_`, it can also
        replace a dash: `SERVER_SSL_KEY_STORE`.
      - Sizes: `512KB`, `4MB`, `4M`, `4MiB`, `1.5 GB`, or a number of bytes. Both KB and KiB mean 1024 bytes.
      - Durations: `500ms`, `10s`, `5m`, `1h 30m`, `10 minutes`, `1d`, `PT10S`, or a number of milliseconds.
      - Booleans: `true` or `false`, `yes` or `no`, `on` or `off`, `1` or `0`.
      - Lists: separated by commas, or indexed as `key[0]` or `KEY_0`. YAML lists also work.
      - `${NAME}` and `${NAME:default}` in a value are replaced with an environment variable.
      - Paths: `~/` is the home directory. A relative path starts from the working directory. If it does not exist
        there but exists in the installation directory (which contains `bin`), Skep uses the installation directory.
        For `zeebe.broker.data.directory`, Skep uses the location that already contains broker data. If both do, Skep
        uses the working directory and logs a warning.
      - A file `FILE.data-directory` next to the YAML file sets the default of `zeebe.broker.data.directory`, as in the
        [Debian package](../start/install.md#the-debian-package). If that directory contains data, it overrides the
        YAML file, and Skep logs a warning.
      - Files: YAML in UTF-8, UTF-16 or UTF-32. Anchors, merge keys (`<<: *other`) and multiple documents are
        supported. Later documents override earlier ones.
      - An invalid value or an unknown key under `zeebe.` prevents startup. The error message shows the key, the value,
        the accepted values, where the key was set, and the most similar key. A Zeebe key that Skep does not support
        causes a warning, or prevents startup if ignoring it would be unsafe.
      - Skep ignores no key under `zeebe.`, `camunda.`, `server.` or `management.` silently, unless its value matches
        what Skep does anyway. Each key is applied, causes a warning, or prevents startup. An unknown key that looks
        like a security setting prevents startup, as does a variable that misspells one, such as
        `SKEP_PERSONAL_DATA_VARIABLES`. Client variables (`CAMUNDA_CLIENT_ID`, `ZEEBE_ADDRESS`) and
        Kubernetes service variables are not treated as keys.

      ## Reusing the configuration of a Zeebe container

      - `SPRING_CONFIG_LOCATION` lists files, or directories with an `application.yaml` or `application.yml`, to read
        instead of the files in `config`. `SPRING_CONFIG_ADDITIONAL_LOCATION` lists additional files, which override
        them. Both are comma-separated lists, in which the prefix `optional:` marks a location that can be missing.
        `SPRING_CONFIG_NAME` replaces the file name `application`.
      - `SPRING_PROFILES_ACTIVE`, or `spring.profiles.active` in a file, activates profiles. For the profile `broker`,
        Skep also reads `application-broker.yaml`. A YAML document with `spring.config.activate.on-profile` applies
        only if the active profiles match.
      - You can also set all of these as system properties or command-line options:
        `--spring.config.location=/config/`.
      - The key names that Camunda introduced in 8.8, such as `camunda.cluster.size`, also work if they are
        [listed below](#other-names). Within one source, two names of the same key for TLS, tenants or a bind address
        must have the same value.
      - Unsupported keys that restrict the Monitoring API (`management.endpoint.*`) prevent startup. They only cause a
        warning if `camunda.security.authentication.unprotected-api` is `true`.
      - Camunda's own exporters (Elasticsearch, OpenSearch, `CamundaExporter`, RDBMS) cause a warning and receive no
        records, unless you provide their jar.
      """;

  private static final String VARIABLES =
      """
      ## Other environment variables

      | Variable | Meaning |
      |---|---|
      | `SKEP_CONFIG` | The configuration file |
      | `SKEP_LOG_LEVEL`, otherwise `ZEEBE_LOG_LEVEL` | The log level: `error`, `warn`, `info` (the default), `debug`, `trace` |
      | `ZEEBE_STANDALONE_GATEWAY` | `true` starts a gateway if no command is given |
      | `JAVA_HOME` | The JDK that `bin/skep` uses |
      | `SKEP_MEMORY` | The total memory of a process that `bin/skep` starts, such as `512m` or `2GB`. Defaults to the memory limit of the container or service, otherwise `1g`. See [Sizing](../operate/sizing.md#memory) |
      | `JAVA_OPTS`, `JAVA_TOOL_OPTIONS`, `JDK_JAVA_OPTIONS` | Additional JVM options. They replace the same options of `bin/skep` |

      Files that a broker or gateway creates are readable only by their owner, regardless of the umask.
      """;

  private Reference() {}

  static String markdown() {
    return String.join(
        "\n",
        INTRODUCTION,
        keys(
            "Broker",
            "",
            Lists.concat(
                NetworkKeys.ALL,
                BrokerKeys.ALL,
                PartitioningKeys.ALL,
                ListenerKeys.ALL,
                SecurityKeys.BROKER_NETWORK.all(),
                ProcessTestKeys.ALL,
                RecordKeys.ALL,
                HistoryKeys.ALL,
                Stream.concat(BackupKeys.ALL.stream(), RestoreKeys.ALL.stream()).toList())),
        keys(
            "Embedded gateway",
            """
            The same keys under `zeebe.gateway` also apply. Keys under `zeebe.broker.gateway` override
            them.
            """,
            Lists.concat(GatewayKeys.EMBEDDED.common(), SecurityKeys.EMBEDDED_GATEWAY.all())),
        keys(
            "Standalone gateway",
            "",
            Lists.concat(
                GatewayKeys.STANDALONE.common(),
                GatewayKeys.standaloneOnly(),
                ProcessTestKeys.ALL,
                SecurityKeys.GATEWAY.all(),
                SecurityKeys.GATEWAY_CLUSTER.all())),
        keys("REST API", "For standalone and embedded gateways.\n", RestKeys.ALL),
        keys(
            "Documents",
            "For brokers and gateways. See [Documents](../develop/documents.md#documents).\n",
            DocumentKeys.ALL),
        keys(
            "Secrets",
            "For standalone and embedded gateways. See [Secrets](../develop/secrets.md).\n",
            SecretKeys.ALL),
        keys(
            "Connectors",
            "For standalone and embedded gateways. See [Connectors](../develop/connectors.md).\n",
            ConnectorKeys.ALL),
        keys(
            "Traces",
            "For brokers and gateways. See [Traces](../operate/tracing.md).\n",
            TracingKeys.ALL),
        keys(
            "Access",
            "Authentication and roles, for standalone and embedded gateways. See [Security](../secure/security.md).\n",
            AccessKeys.ALL),
        keys(
            "Personal data",
            "For brokers and gateways. A node with fewer masks than the cluster [is refused](guards.md). See [Personal data](../secure/personal-data.md).\n",
            PersonalDataKeys.ALL),
        keys(
            "Audit log",
            "For standalone and embedded gateways. See [Audit log](../secure/audit.md).\n",
            AuditKeys.ALL),
        keys(
            "Authentication between nodes",
            "For brokers and gateways. See [Security](../secure/security.md#authentication-between-nodes).\n",
            MemberKeys.ALL),
        keys("Guards", "For brokers and gateways. See [Guards](guards.md).\n", GuardKeys.ALL),
        keys("Endpoints of the Monitoring API", "For brokers and gateways.\n", ExposureKeys.ALL),
        keys(
            "TLS of the HTTP ports",
            "For brokers and gateways. These keys have Spring Boot's names.\n",
            HttpTlsKeys.ALL),
        keys(
            "Camunda's keys for authentication",
            "For brokers and gateways. A setting that protects Camunda's API either protects Skep's API or prevents startup.\n",
            AuthenticationKeys.ALL),
        keys(
            "Signing in",
            "For brokers and gateways. See [Signing in](../secure/sign-in.md). Each key under `authentication.oidc` also exists under `skep.access.oidc`, for example `skep.access.oidc.clientId`.\n",
            SignInKeys.ALL),
        groups(),
        aliases(),
        VARIABLES,
        unsupported());
  }

  private static String keys(String title, String note, List<Key<?>> keys) {
    var text = new StringBuilder("## %s\n\n".formatted(title));
    if (!note.isEmpty()) text.append(note).append('\n');
    for (Key<?> key : keys) {
      text.append("### `%s`\n\n%s.\n\n".formatted(key.name(), key.description()));
      text.append("- Environment: `%s`\n".formatted(key.environmentName()));
      text.append("- Value: %s\n".formatted(key.type().accepts()));
      text.append("- Default: %s\n\n".formatted(defaultOf(key)));
    }
    return text.toString();
  }

  private static String groups() {
    var text =
        new StringBuilder(
            """
            ## Initial entries and further providers

            For brokers and gateways. See [the first administrator](../secure/security.md#the-first-administrator). A list replaces the lists from
            sources with lower precedence. Write a list within an entry with commas or with indexes.

            """);
    for (KeyGroup group : Catalogue.of(Role.BROKER).groups()) {
      String entry = group.isList() ? "0" : "ID";
      text.append("### `%s`\n\n%s.\n\n".formatted(group.nameOf(entry), group.description()));
      text.append(
          "- Environment: `%s`\n"
              .formatted(group.key(entry, group.fields().getFirst()).environmentName()));
      text.append(
          "- Fields: %s\n\n"
              .formatted(
                  group.fields().stream()
                      .map(field -> "`" + field.name() + "`")
                      .collect(Collectors.joining(", "))));
    }
    return text.toString();
  }

  private static String defaultOf(Key<?> key) {
    if (key.defaultText() == null) return key.fallback();
    return key.defaultText().isEmpty() ? "none" : "`" + key.defaultText() + "`";
  }

  private static String aliases() {
    var text =
        new StringBuilder(
            """
            ## Other names

            | Name | Alias of |
            |---|---|
            """);
    Set<String> rows = new LinkedHashSet<>();
    for (Role role : Role.values()) {
      for (Key<?> key : Catalogue.of(role).keys()) {
        for (Key.Alias alias : key.otherNames()) {
          // That one stands for the other is said above, once for all of them.
          if (alias.hint().isEmpty() && alias.name().startsWith(GatewayKeys.OWN)) continue;
          rows.add(
              "| `%s`, `%s` | `%s` |\n"
                  .formatted(alias.name(), Key.environmentName(alias.name()), key.name()));
        }
      }
    }
    rows.forEach(text::append);
    return text.toString();
  }

  private static String unsupported() {
    var text =
        new StringBuilder(
            """
            ## Keys of Zeebe that are not supported

            | Key | Explanation | Effect if set |
            |---|---|---|
            """);
    Set<String> rows = new LinkedHashSet<>();
    for (Role role : Role.values()) {
      for (KnownKey key : Catalogue.of(role).known()) {
        rows.add(
            "| `%s` | %s | %s |\n"
                .formatted(key.name(), key.note(), key.refused() ? refusal(key) : "warning"));
      }
    }
    rows.forEach(text::append);
    return text.toString();
  }

  private static String refusal(KnownKey key) {
    String harmless =
        Lists.concat(key.harmless(), key.tolerated()).stream()
            .filter(value -> !value.isEmpty())
            .map("`%s`"::formatted)
            .collect(Collectors.joining(", "));
    return harmless.isEmpty() ? "startup fails" : "startup fails, unless " + harmless;
  }
}
