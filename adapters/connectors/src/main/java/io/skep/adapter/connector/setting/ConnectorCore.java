package io.skep.adapter.connector.setting;

import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.port.out.secret.SecretStore;

/// What inbound and outbound connectors both work with.
public record ConnectorCore(
    ConnectorSettings settings,
    Cluster cluster,
    JsonFeel feel,
    GuardedHttp http,
    Documents documents,
    SecretStore secrets) {}
