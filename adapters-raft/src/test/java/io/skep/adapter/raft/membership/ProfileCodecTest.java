package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.engine.Engine;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProfileCodecTest {
  private static final BrokerProfile BROKER =
      new BrokerProfile(1, new Address("broker-1", 26501), "8.6.0", 3, 1, 3, List.of());
  private static final DataClaim CLAIM =
      new DataClaim(new UUID(1, 2), true, Map.of(2, new UUID(3, 4)));

  @Test
  void shouldEncodeTheLogicVersionAndClaimOfABroker() throws Exception {
    // when
    byte[] said = ProfileCodec.encode(BROKER, CLAIM);

    // then
    assertEquals(Engine.LOGIC_VERSION, ProfileCodec.logicVersion(said));
    assertEquals(CLAIM, ProfileCodec.claim(said));
  }
}
