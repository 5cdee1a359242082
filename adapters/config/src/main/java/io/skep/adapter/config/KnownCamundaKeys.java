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
      "Permissions depend on camunda.security.authorizations.enabled and on roles";
  private static final String CHECKS =
      "Skep has no such key, and it looks like a security setting. Correct or remove it";
  private static final String MONITORING =
      "Restrict the Monitoring API with management.endpoints.web.exposure.*,"
          + " skep.access.monitoring.readRole or management.server.address, and remove this key";

  static final List<KnownKey> ALL = Lists.concat(security(), tls(), management(), others());

  private KnownCamundaKeys() {}

  private static List<KnownKey> security() {
    return Lists.concat(
        harmless(
            "Browsers sign in with the authorization code flow. Set its parameters below authorize-request.additional-parameters",
            below(OIDC, "authorize-request.*", "grant-type", "resource.*")),
        harmless(
            "An assertion identifies its key by the SHA-256 hash of the public key, and by x5t#S256",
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
                "Response headers are not configurable. Add other headers in a reverse proxy, and remove this key")),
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
            "Skep cannot load interceptors or filters, which may enforce security. Use skep.access.*",
            "camunda.api.grpc.interceptors.*",
            "camunda.api.rest.filters.*"));
  }

  private static List<KnownKey> tls() {
    return Lists.concat(
        refused(
            List.of("", "none"),
            "Skep does not request client certificates. Use skep.access.*, or a reverse proxy that requests them",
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
            "TLS requires certificate with certificate-private-key, or a key store. Skep uses"
                + " the JVM's protocols and ciphers, except those in jdk.tls.disabledAlgorithms",
            "camunda.api.grpc.ssl.*",
            "server.ssl.*",
            "management.server.ssl.*"),
        refused(
            UNSET,
            "Skep does not encrypt backups with a customer-provided key. Enable the bucket's default encryption",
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
            "The endpoints are under /actuator. Use management.server.base-path to add a prefix",
            "management.endpoints.web.base-path"),
        harmless(
            "The endpoints, probes and metrics of the Monitoring API are not configurable",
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
            "Searches use Skep's history: skep.broker.history.*",
            below("camunda.", "data.secondary-storage.*", "database.*", "rest.query.*")),
        harmless(
            "Skep's console replaces these applications",
            below(
                "camunda.",
                "operate.*",
                "tasklist.*",
                "optimize.*",
                "webapps.*",
                "persistent.sessions.*")),
        harmless(
            "Token authentication is configured with skep.access.oidc.*", "camunda.identity.*"),
        harmless("Brokers store the documents: skep.documents.*", "camunda.document.*"),
        harmless("The only setting of the MCP server is camunda.mcp.enabled", "camunda.mcp.*"),
        refused(
            OFF,
            "Skep supports one secret store, with the ID default, and no AWS or GCP stores."
                + " Mount the secrets as files, and set camunda.secrets.stores.file.default.path",
            "camunda.secrets.stores.*"),
        harmless("Skep needs no license key", "camunda.license.*"),
        harmless("This is a client setting", "camunda.client.*", "camunda.connector.*"),
        harmless(
            "Skep uses its own log and snapshots, not RocksDB",
            "camunda.data.primary-storage.rocks-db.*",
            "camunda.data.primary-storage.log-stream.log-index-density"),
        harmless(
            "All data is stored in zeebe.broker.data.directory",
            "camunda.data.primary-storage.runtime-directory"),
        harmless(
            "Skep replicates with Apache Ratis and has no such setting", "camunda.cluster.raft.*"),
        harmless(
            "This tunes Camunda's threads and internals; Skep has no such setting",
            "camunda.system.*",
            "camunda.api.grpc.management-threads"),
        harmless("Configure backpressure with zeebe.broker.backpressure.*", "camunda.processing.*"),
        harmless(
            "Nodes discover each other through camunda.cluster.initial-contact-points",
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
