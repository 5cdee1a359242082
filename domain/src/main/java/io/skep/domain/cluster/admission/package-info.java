/// Whether a broker with a new data directory may found or join a cluster, when its replicas may
/// vote, and which brokers share a history.
package io.skep.domain.cluster.admission;
