package io.skep.adapter.config;

import io.skep.adapter.config.keys.AccessKeys;
import io.skep.adapter.config.keys.AuditKeys;
import io.skep.adapter.config.keys.AuthenticationKeys;
import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.ConnectorKeys;
import io.skep.adapter.config.keys.DocumentKeys;
import io.skep.adapter.config.keys.ExposureKeys;
import io.skep.adapter.config.keys.GatewayKeys;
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
import io.skep.adapter.config.keys.SecretKeys;
import io.skep.adapter.config.keys.SecurityKeys;
import io.skep.adapter.config.keys.SignInKeys;
import io.skep.adapter.config.keys.TracingKeys;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The reference of all keys, as `docs/reference/configuration.md` has it. A test holds the two together.
final class Reference {
  private static final String INTRODUCTION =
      """
      # Configuration

      This page is written by the program from the keys it reads. To change it, change them, and run
      `mvn -pl adapters-config -am test -Dtest=ReferenceTest -Dreference.write -Dsurefire.failIfNoSpecifiedTests=false`.

      Skep reads the keys of Zeebe. A value may come from, the strongest first:

      1. the command line: `bin/skep broker --zeebe.broker.data.directory=/var/lib/skep`
      2. `SPRING_APPLICATION_JSON`, then a system property of the JVM: `JAVA_OPTS=-Dzeebe.broker.data.directory=/var/lib/skep`
      3. the environment: `ZEEBE_BROKER_DATA_DIRECTORY=/var/lib/skep`
      4. a YAML file: that of `--config FILE`, else that of `SKEP_CONFIG`, else `config/skep.yaml` or
         `config/application.yaml` (or `.yml`), in the working directory or the installation directory
      5. the default

      `bin/skep config` and `bin/skep config gateway` show what holds and where each value comes from.

      ## How it is written

      - In a file, on the command line and in system properties, case, `-` and `_` in a name do not
        matter: `commandApi`, `commandAPI`, `command-api` and `command_api` are one key. In the environment
        `_` takes the place of the dot and means nothing else: `COMMANDAPI`, not `COMMAND_API`. Below `CAMUNDA_`,
        `SERVER_` and `MANAGEMENT_` it may stand for a dash, too: `SERVER_SSL_KEY_STORE`.
      - Sizes: `512KB`, `4MB`, `4M`, `4MiB`, `1.5 GB`, or a number of bytes. A KB has 1024 bytes, as a KiB has.
      - Durations: `500ms`, `10s`, `5m`, `1h 30m`, `10 minutes`, `1d`, `PT10S`, or a number of milliseconds.
      - Booleans: `true` or `false`, `yes` or `no`, `on` or `off`, `1` or `0`.
      - Lists: separated by commas, or item by item: `key[0]`, `KEY_0`; in YAML also as a list.
      - `${NAME}` and `${NAME:default}` in a value stand for an environment variable.
      - Paths: `~/` is the home directory. Relative ones start from the working directory. What is not there,
        but at the same place in the installation directory (where `bin` is), is taken from there. For
        `zeebe.broker.data.directory` it counts where a broker has kept data; if there are some in both,
        those in the working directory are taken, with a warning.
      - A file `FILE.data-directory` beside the YAML file names the default of `zeebe.broker.data.directory`, as in the
        [Debian package](../start/install.md#the-debian-package). While there are data in it, it goes over the YAML file, with a warning.
      - Files: YAML in UTF-8, or in UTF-16 or UTF-32, with anchors, merge keys (`<<: *other`) and several
        documents, of which later ones go over earlier ones.
      - A value that cannot be read, and a key under `zeebe.` that nobody knows, stop the start. The message
        names the key, the value, what is accepted, where it was set, and the key that is nearest. A key
        that Zeebe has and Skep does not support is warned about, or stops the start where to do without it
        would be dangerous.
      - Every key below `zeebe.`, `camunda.`, `server.` and `management.` is taken, named in a warning, or stops
        the start, unless its value asks for what holds anyway. An unknown key that looks like a protection
        stops it. Variables of clients (`CAMUNDA_CLIENT_ID`, `ZEEBE_ADDRESS`) and of Kubernetes' services are no keys.

      ## With the settings of a Zeebe container

      - `SPRING_CONFIG_LOCATION` names files, or folders with an `application.yaml` or `application.yml`, to read
        instead of those in `config`; `SPRING_CONFIG_ADDITIONAL_LOCATION` names more, which go over them. Both are
        lists separated by commas, in which `optional:` says that something may be missing. `SPRING_CONFIG_NAME`
        stands for another name than `application`.
      - `SPRING_PROFILES_ACTIVE`, or `spring.profiles.active` in a file, names profiles. `application-broker.yaml` is
        read for the profile `broker`, and a document with `spring.config.activate.on-profile` only if that holds.
      - All of these may be system properties and options of the command line, too:
        `--spring.config.location=/config/`.
      - The names that Zeebe's keys have since version 8.8 (`camunda.cluster.size`) are taken as well, where they
        are [listed](#other-names). Two names of a key for TLS, tenants or an address to bind must not differ
        in one source.
      - Unsupported keys that narrow the Monitoring API (`management.endpoint.*`) stop the start, but only get a warning if
        `camunda.security.authentication.unprotected-api` is `true`.
      - Camunda's own exporters (Elasticsearch, OpenSearch, `CamundaExporter`, RDBMS) get a warning and no
        records, unless their jar is there.
      """;

  private static final String VARIABLES =
      """
      ## Variables that are no keys

      | Variable | Meaning |
      |---|---|
      | `SKEP_CONFIG` | the configuration file |
      | `SKEP_LOG_LEVEL`, else `ZEEBE_LOG_LEVEL` | what is logged: `error`, `warn`, `info` (the default), `debug`, `trace` |
      | `ZEEBE_STANDALONE_GATEWAY` | `true` starts a gateway if no command is given |
      | `JAVA_HOME` | the JDK that `bin/skep` takes |
      | `SKEP_MEMORY` | how much memory the process may take with `bin/skep`, such as `512m` or `2GB`; else the limit of its container or service, else `1g`. See [Sizing](../operate/sizing.md#memory) |
      | `JAVA_OPTS`, `JAVA_TOOL_OPTIONS`, `JDK_JAVA_OPTIONS` | further options for the JVM; `bin/skep` leaves out its own where they are the same |

      The files of a broker or gateway are readable for their owner only, whatever the umask.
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
                BackupKeys.ALL)),
        keys(
            "Gateway in a broker",
            """
            The same keys under `zeebe.gateway` count as well; those under `zeebe.broker.gateway` go over
            them.
            """,
            Lists.concat(GatewayKeys.EMBEDDED.common(), SecurityKeys.EMBEDDED_GATEWAY.all())),
        keys(
            "Gateway",
            "",
            Lists.concat(
                GatewayKeys.STANDALONE.common(),
                GatewayKeys.standaloneOnly(),
                ProcessTestKeys.ALL,
                SecurityKeys.GATEWAY.all(),
                SecurityKeys.GATEWAY_CLUSTER.all())),
        keys("REST API", "Of a gateway, and of a broker with one.\n", RestKeys.ALL),
        keys(
            "Documents",
            "Of brokers and gateways: see [Documents](../develop/documents.md#documents).\n",
            DocumentKeys.ALL),
        keys(
            "Secrets",
            "Of a gateway, and of a broker with one: see [Secrets](../develop/secrets.md).\n",
            SecretKeys.ALL),
        keys(
            "Connectors",
            "Of a gateway, and of a broker with one: see [Connectors](../develop/connectors.md).\n",
            ConnectorKeys.ALL),
        keys("Traces", "Of brokers and gateways: see [Traces](../operate/tracing.md).\n", TracingKeys.ALL),
        keys(
            "Access",
            "Who may do what, with a gateway and with a broker that has one: see [Security](../secure/security.md).\n",
            AccessKeys.ALL),
        keys(
            "Personal data",
            "Of brokers and gateways, the same on all: see [Personal data](../secure/personal-data.md).\n",
            PersonalDataKeys.ALL),
        keys(
            "Audit log",
            "Of a gateway, and of a broker with one: see [Audit log](../secure/audit.md).\n",
            AuditKeys.ALL),
        keys(
            "Members",
            "Of brokers and gateways: see [Security](../secure/security.md#authentication-between-nodes).\n",
            MemberKeys.ALL),
        keys("Endpoints of the Monitoring API", "Of brokers and gateways.\n", ExposureKeys.ALL),
        keys(
            "TLS of the HTTP ports",
            "Of brokers and gateways, by the names of Spring Boot.\n",
            HttpTlsKeys.ALL),
        keys(
            "Camunda's keys for authentication",
            "Of brokers and gateways. What closes Camunda's API closes Skep's, or stops the start.\n",
            AuthenticationKeys.ALL),
        keys(
            "Signing in",
            "Of brokers and gateways: see [Signing in](../secure/sign-in.md). Each key below `authentication.oidc` is also below `skep.access.oidc`, as in `skep.access.oidc.clientId`.\n",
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

            Of brokers and gateways: see [the first administrator](../secure/security.md#the-first-administrator). A list replaces those of weaker
            sources. Lists within an entry are written with commas or with indices.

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

            | Name | Is taken as |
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

            | Key | What holds instead | Otherwise |
            |---|---|---|
            """);
    Set<String> rows = new LinkedHashSet<>();
    for (Role role : Role.values()) {
      for (KnownKey key : Catalogue.of(role).known()) {
        rows.add(
            "| `%s` | %s | %s |\n"
                .formatted(key.name(), key.note(), key.refused() ? refusal(key) : "a warning"));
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
    return harmless.isEmpty() ? "no start" : "no start, unless " + harmless;
  }
}
