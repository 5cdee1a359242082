package io.skep.adapter.raft;

import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.cluster.Address;
import java.time.Duration;
import java.util.List;

/// What a gateway without a broker needs to know to be a member of the cluster.
///
/// @param clusterName members of another name are ignored
/// @param memberId tells this gateway from all others
/// @param contactPoints internal APIs of some brokers, at least one
/// @param version of this program
/// @param credentials for TLS between members, `null` without
/// @param secrets by which members prove themselves
/// @param electionTimeout of the brokers, from which the timeouts of failure detection are derived
public record GatewayMemberSettings(
    String clusterName,
    String memberId,
    List<Address> contactPoints,
    String version,
    Credentials credentials,
    MemberSecrets secrets,
    Duration electionTimeout) {

  public GatewayMemberSettings {
    contactPoints = List.copyOf(contactPoints);
  }
}
