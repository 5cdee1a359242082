package io.skep.adapter.config;

import static io.skep.adapter.config.KnownKeys.OFF;
import static io.skep.adapter.config.KnownKeys.UNSET;
import static io.skep.adapter.config.KnownKeys.harmless;
import static io.skep.adapter.config.KnownKeys.refused;

import java.util.List;
import java.util.stream.Stream;

/// The keys below `camunda`, `server` and `management` that are not supported. The first that
/// matches counts, so a pattern for a whole prefix stands behind its exceptions.
final class KnownCamundaKeys {
  private static final String SECURITY = "camunda.security.";
  private static final String OIDC = SECURITY + "authentication.oidc.";
  private static final String INITIAL = SECURITY + "initialization.";
  private static final List<String> ON = List.of("", "true", "yes", "on", "1");
  private static final String ROLES =
      "Rights go by camunda.security.authorizations.enabled and by roles";
  private static final String CHECKS =
      "Skep has no such key, and it may be meant to guard something. Correct or remove it";
  private static final String MONITORING =
      "Restrict the Monitoring API by management.endpoints.web.exposure.*, skep.access.monitoring.readRole or"
          + " management.server.address, and remove this key";

  static final List<KnownKey> ALL = Lists.concat(security(), tls(), management(), others());

  private KnownCamundaKeys() {}

  private static List<KnownKey> security() {
    return Lists.concat(
        harmless(
            "Browsers sign in by the authorization-code flow, without further parameters",
            below(OIDC, "authorize-request.*", "grant-type", "resource.*")),
        harmless(
            "An assertion names its key by the SHA-256 of the public key, and by x5t#S256",
            below(
                OIDC + "assertion.",
                "kid-source",
                "kid-digest-algorithm",
                "kid-encoding",
                "kid-case")),
        harmless(
            "An entry has no such field",
            below(INITIAL, "users.*", "mapping-rules.*", "groups.*", "roles.*", "default-roles.*")),
        refused(UNSET, "There is no such list or field. Correct or remove this key", INITIAL + "*"),
        List.of(
            new KnownKey(
                SECURITY + "http-headers.*",
                UNSET,
                true,
                Lists.concat(OFF, List.of("UNSAFE_NONE", "CROSS_ORIGIN")),
                "The headers of answers are fixed. Have a reverse proxy add others, and remove this key")),
        // Here `false` may be what protects, as in a misspelt unprotected-api.
        refused(UNSET, CHECKS, SECURITY + "authentication.*"),
        List.of(new KnownKey(SECURITY + "*", UNSET, true, OFF, CHECKS)),
        refused(
            OFF,
            ROLES,
            "camunda.*.identity.resource-permissions-enabled",
            "camunda.*.identity.user-access-restrictions-enabled"),
        refused(
            UNSET,
            "Interceptors and filters may guard the gateway, and cannot be loaded. Use skep.access.*",
            "camunda.api.grpc.interceptors.*",
            "camunda.api.rest.filters.*"));
  }

  private static List<KnownKey> tls() {
    return Lists.concat(
        refused(
            List.of("", "none"),
            "Clients are not asked for certificates. Use skep.access.*, or a reverse proxy that asks",
            "server.ssl.client-auth",
            "management.server.ssl.client-auth"),
        refused(
            List.of("", "PKCS12", "JKS"),
            "Key stores are PKCS12 or JKS",
            "server.ssl.key-store-type",
            "management.server.ssl.key-store-type"),
        refused(
            List.of("", "TLS"),
            "Set jdk.tls.disabledAlgorithms in the JVM's security properties",
            "server.ssl.protocol",
            "management.server.ssl.protocol"),
        refused(
            UNSET,
            "TLS takes certificate with certificate-private-key, or a key store. Protocols and ciphers"
                + " are those of the JVM, less its jdk.tls.disabledAlgorithms",
            "camunda.api.grpc.ssl.*",
            "server.ssl.*",
            "management.server.ssl.*"),
        refused(
            UNSET,
            "Backups are not encrypted with a key of yours. Turn on the bucket's default encryption",
            "camunda.data.backup.s3.ssec-key",
            "camunda.data.primary-storage.backup.s3.ssec-key"));
  }

  private static List<KnownKey> management() {
    return Lists.concat(
        refused(UNSET, MONITORING, "management.endpoints.web.exposure.*"),
        guards(
            ON,
            "management.endpoints.enabled-by-default",
            "management.endpoint.*.enabled",
            "management.prometheus.metrics.export.enabled"),
        guards(
            List.of("unrestricted"),
            "management.endpoints.access.*",
            "management.endpoint.*.access"),
        guards(
            List.of("always"),
            "management.endpoint.*.show-details",
            "management.endpoint.*.show-components",
            "management.endpoint.*.show-values"),
        guards(OFF, "management.endpoint.*.roles.*", "management.security.*"),
        holds(
            List.of("", "/actuator"),
            false,
            "The pages are below /actuator. management.server.base-path puts a prefix before that",
            "management.endpoints.web.base-path"),
        harmless(
            "The Monitoring API has fixed pages, probes and metrics",
            below(
                "management.",
                "endpoint.*",
                "endpoints.*",
                "health.*",
                "metrics.*",
                "prometheus.*",
                "otlp.*",
                "tracing.*")));
  }

  private static List<KnownKey> others() {
    return Lists.concat(
        holds(
            List.of("", "native", "framework"),
            false,
            "Forwarded and X-Forwarded-* are always read",
            "server.forward-headers-strategy"),
        harmless(
            "The REST API is not served by Spring Boot",
            below(
                "server.",
                "servlet.*",
                "reactive.*",
                "tomcat.*",
                "netty.*",
                "compression.*",
                "http2.*",
                "error.*",
                "shutdown",
                "max-http-request-header-size")),
        harmless(
            "Searches are answered from the history: skep.broker.history.*",
            below("camunda.", "data.secondary-storage.*", "database.*", "rest.query.*")),
        harmless(
            "Skep has a console of its own in place of these applications",
            below(
                "camunda.",
                "operate.*",
                "tasklist.*",
                "optimize.*",
                "webapps.*",
                "persistent.sessions.*")),
        harmless("Tokens are taken by skep.access.oidc.*", "camunda.identity.*"),
        harmless("Documents are kept by the brokers: skep.documents.*", "camunda.document.*"),
        harmless("The MCP server has no setting but camunda.mcp.enabled", "camunda.mcp.*"),
        refused(
            OFF,
            "Skep has no store in AWS or GCP, and one only, with the id default. Mount the secrets as files, and set"
                + " camunda.secrets.stores.file.default.path",
            "camunda.secrets.stores.*"),
        harmless("Skep needs no licence key", "camunda.license.*"),
        harmless("This is for clients", "camunda.client.*", "camunda.connector.*"),
        harmless(
            "Skep has a log and snapshots of its own, and no RocksDB",
            "camunda.data.primary-storage.rocks-db.*",
            "camunda.data.primary-storage.log-stream.log-index-density"),
        harmless(
            "All data are in zeebe.broker.data.directory",
            "camunda.data.primary-storage.runtime-directory"),
        harmless(
            "Replication is by Apache Ratis, which has no such setting here",
            "camunda.cluster.raft.*"),
        harmless(
            "This tunes Camunda's threads and internals; Skep has no such setting",
            "camunda.system.*",
            "camunda.api.grpc.management-threads"),
        harmless("The limit on commands is zeebe.broker.backpressure.*", "camunda.processing.*"),
        harmless(
            "Members are found by camunda.cluster.initial-contact-points",
            below("camunda.cluster.", "membership.*", "metadata.*", "compression-algorithm")));
  }

  /// Keys that narrow the Monitoring API, unless they have one of the values.
  private static List<KnownKey> guards(List<String> tolerated, String... names) {
    return Stream.of(names)
        .map(name -> new KnownKey(name, UNSET, true, tolerated, MONITORING))
        .toList();
  }

  /// A key of which some values say what holds anyway.
  private static List<KnownKey> holds(
      List<String> values, boolean isRefusedOtherwise, String note, String name) {
    return List.of(new KnownKey(name, values, isRefusedOtherwise, note));
  }

  private static String[] below(String prefix, String... names) {
    return Stream.of(names).map(prefix::concat).toArray(String[]::new);
  }
}
