package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.membership.Frame.Reader;
import io.skep.adapter.raft.membership.Frame.Writer;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.engine.Engine;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/// What members say of themselves as bytes. A newer version may append to it; a kind that is not
/// known is no broker.
public final class ProfileCodec {
  private static final int BROKER = 1;
  private static final int GATEWAY = 2;
  private static final int MAX_REASON_CHARS = 400;
  private static final PartitionRole[] ROLES = PartitionRole.values();

  private ProfileCodec() {}

  public static byte[] gateway(String version) {
    return new Writer().u8(GATEWAY).text(version).bytes();
  }

  static byte[] encode(BrokerProfile profile) {
    var out =
        new Writer()
            .u8(BROKER)
            .text(profile.version())
            .i32(profile.nodeId())
            .address(profile.commandApi())
            .i32(profile.clusterSize())
            .i32(profile.partitionCount())
            .i32(profile.replicationFactor())
            .i32(profile.partitions().size());
    for (PartitionState state : profile.partitions()) {
      out.i32(state.partitionId())
          .u8(state.role().ordinal())
          .i64(state.term())
          .u8(state.healthy() ? 1 : 0);
    }
    return out.bytes();
  }

  /// With what the broker says of its data.
  static byte[] encode(BrokerProfile profile, DataClaim claim) {
    var out = new Writer().raw(encode(profile));
    out.text(claim.id().toString()).u8(claim.admitted() ? 1 : 0).i32(claim.seen().size());
    claim.seen().forEach((nodeId, id) -> out.i32(nodeId).text(id.toString()));
    return out.u8(Engine.LOGIC_VERSION).bytes();
  }

  /// With what it says of changes of the cluster as well.
  static byte[] encode(BrokerProfile profile, DataClaim claim, LayoutReport word) {
    var out = new Writer().raw(encode(profile, claim));
    if (word.layout() == null) return out.bytes();
    String waitingFor = word.progress().waitingFor();
    return out.block(word.layout().toBytes())
        .i64(word.progress().version())
        .text(waitingFor.substring(0, Math.min(waitingFor.length(), MAX_REASON_CHARS)))
        .i64(word.progress().waitingAt())
        .bytes();
  }

  /// The version of Skep that a broker or a gateway runs.
  ///
  /// @throws MalformedException if it cannot be read
  static String version(byte[] bytes) throws MalformedException {
    var in = new Reader(bytes);
    in.u8("a kind of member");
    return in.text("a version");
  }

  /// What a broker says of changes of the cluster.
  ///
  /// @throws MalformedException if it cannot be read
  static LayoutReport layout(byte[] bytes) throws MalformedException {
    var in = new Reader(bytes);
    if (logicVersion(in) == 0 || in.isAtEnd()) return LayoutReport.NONE;
    try {
      return new LayoutReport(
          ClusterLayout.read(in.block("a layout")),
          new LayoutProgress(
              in.i64("a version"),
              in.text("what it waits for"),
              in.isAtEnd() ? 0 : in.i64("the version that it waits at")));
    } catch (CorruptStateException e) {
      throw new MalformedException(e.getMessage());
    }
  }

  /// The newest behaviour of the engine that a broker knows.
  ///
  /// @return 0 if it has not said it yet, or is none
  /// @throws MalformedException if it cannot be read
  static int logicVersion(byte[] bytes) throws MalformedException {
    return logicVersion(new Reader(bytes));
  }

  private static int logicVersion(Reader in) throws MalformedException {
    if (profile(in) == null || in.isAtEnd()) return 0;
    claim(in);
    return in.u8("a logic version");
  }

  /// @return `null` if it is not a broker's
  /// @throws MalformedException if it says that it is, but cannot be read
  static BrokerProfile decode(byte[] bytes) throws MalformedException {
    return profile(new Reader(bytes));
  }

  /// What a broker says of its data.
  ///
  /// @return `null` if it is not a broker's, or an older one's, which says nothing of them
  /// @throws MalformedException if it cannot be read
  static DataClaim claim(byte[] bytes) throws MalformedException {
    var in = new Reader(bytes);
    return profile(in) == null || in.isAtEnd() ? null : claim(in);
  }

  private static DataClaim claim(Reader in) throws MalformedException {
    UUID id = uuid(in);
    boolean admitted = in.u8("whether it was admitted") == 1;
    int count = in.count(6, "brokers");
    Map<Integer, UUID> seen = new TreeMap<>();
    for (int i = 0; i < count; i++) seen.put(in.i32("a node id"), uuid(in));
    return new DataClaim(id, admitted, seen);
  }

  private static UUID uuid(Reader in) throws MalformedException {
    String text = in.text("an id of data");
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      throw new MalformedException("Expected an id of data, but it is '%s'".formatted(text));
    }
  }

  private static BrokerProfile profile(Reader in) throws MalformedException {
    if (in.u8("a kind of member") != BROKER) return null;
    String version = in.text("a version");
    int nodeId = in.i32("a node id");
    Address commandApi = in.address("the command API's address");
    if (commandApi == null)
      throw new MalformedException("Expected the command API's address, but it is empty");
    int clusterSize = in.i32("a cluster size");
    int partitionCount = in.i32("a partition count");
    int replicationFactor = in.i32("a replication factor");
    int count = in.count(14, "partitions");
    var partitions = new ArrayList<PartitionState>(count);
    for (int i = 0; i < count; i++) {
      partitions.add(
          new PartitionState(
              in.i32("a partition id"), role(in), in.i64("a term"), in.u8("the health") == 1));
    }
    return new BrokerProfile(
        nodeId, commandApi, version, clusterSize, partitionCount, replicationFactor, partitions);
  }

  private static PartitionRole role(Reader in) throws MalformedException {
    int role = in.u8("a role");
    if (role < ROLES.length) return ROLES[role];
    throw new MalformedException(
        "Expected a role below %d, but it is %d".formatted(ROLES.length, role));
  }
}
