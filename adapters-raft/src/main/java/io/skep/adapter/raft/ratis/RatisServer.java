package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.ratis.fastpath.FastAppendPaths;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.settings.InternalTls;
import io.skep.adapter.raft.storage.RaftNames;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.port.in.TransferLimit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ratis' server: one for the process, with a group for each partition, all on one port.
public final class RatisServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);
  private static final Duration CLOSE_LOOK = Duration.ofMillis(100);

  static {
    keepProcessAlive();
  }

  private final RaftServer server;
  private final ReplicationGate gate;
  private final Promises promises;
  private final SnapshotChecks inspections;
  private final FastAppendPaths paths;
  private final GuardedGroups groups = new GuardedGroups();
  private final String host;
  private final RaftPeerId self;
  private final ClientId client = ClientId.randomId();
  private final Map<RaftGroupId, StateMachine> machines = new ConcurrentHashMap<>();
  private long firstElectionExtraMs;
  private volatile boolean isCloseRequested;
  private boolean hasLoggedClosing;
  private volatile @Nullable Thread moves;

  /// Listens as soon as it is constructed.
  ///
  /// @param partitions the directory for the groups
  /// @throws IllegalStateException if the port cannot be bound
  public RatisServer(
      InternalApiSettings settings,
      Path partitions,
      GrpcServices.Customizer customizer,
      ReplicationGate gate,
      Promises promises,
      SnapshotChecks inspections,
      FastAppendPaths paths,
      TransferLimit transfers)
      throws IOException {
    this.host = settings.host();
    this.gate = gate;
    this.promises = promises;
    this.inspections = inspections;
    this.paths = paths;
    probe(settings);
    RaftProperties properties = RatisProperties.of(settings, transfers.maxPieceBytes());
    // A server opens the groups that it finds on disk when it is built, which is before anybody has
    // said what is to happen
    // with their entries. So it is built where there are none.
    RatisProperties.storage(properties, partitions.resolve("none"));
    var parameters = new Parameters();
    GrpcConfigKeys.Server.setServicesCustomizer(parameters, customizer);
    parameters.put(ReplicationGate.PARAMETER, gate, ReplicationGate.class);
    parameters.put(GuardedGroups.PARAMETER, groups, GuardedGroups.class);
    parameters.put(Promises.PARAMETER, promises, Promises.class);
    parameters.put(FastAppendPaths.PARAMETER, paths, FastAppendPaths.class);
    parameters.put(
        SnapshotSender.Settings.PARAMETER,
        new SnapshotSender.Settings(transfers, settings.credentials()),
        SnapshotSender.Settings.class);
    RaftConfigKeys.Rpc.setType(properties, new PromisingRpc());
    if (settings.credentials() != null) InternalTls.require(parameters, settings.credentials());
    self = RaftNames.peer(settings.nodeId());
    server =
        RaftServer.newBuilder()
            .setServerId(self)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachineRegistry(machines::get)
            .build();
    RatisProperties.storage(properties, partitions);
    RatisProperties.rest(properties, settings);
    listen(settings);
  }

  /// Ratis fails as well if it cannot have the port, but with pages of traces.
  private static void probe(InternalApiSettings settings) {
    try {
      bind(settings.host(), settings.port());
    } catch (IOException e) {
      throw cannotListen(settings, e);
    }
  }

  private static void bind(String host, int port) throws IOException {
    try (var socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host, port));
    }
  }

  private void listen(InternalApiSettings settings) throws IOException {
    try {
      server.start();
    } catch (ExitUtils.ExitException e) {
      ExitUtils.clear();
      server.close();
      throw cannotListen(settings, e.getCause() == null ? e : e.getCause());
    }
  }

  private static IllegalStateException cannotListen(InternalApiSettings settings, Throwable cause) {
    return new IllegalStateException(
        ("Expected to listen for the internal API on %s port %d, but: %s. Free the port, or set zeebe.broker.network.internalApi.port (and .host) to a free port and an address of this machine")
            .formatted(settings.host(), settings.port(), cause.getMessage()),
        cause);
  }

  /// Ratis would end the process if its port is taken or one of anybody's threads ends with an
  /// exception.
  private static void keepProcessAlive() {
    var handler = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    ExitUtils.setTerminateOnUncaughtException(false);
    Thread.setDefaultUncaughtExceptionHandler(handler);
  }

  /// The group of a partition.
  static RaftGroup group(UUID id, String clusterName, Replicas partition) {
    return RaftGroup.valueOf(
        RaftGroupId.valueOf(id),
        partition.members().stream()
            .map(Replica::nodeId)
            .map(nodeId -> peer(clusterName, nodeId))
            .toList());
  }

  /// The content of a log entry that names the members of a group.
  public static RaftConfigurationProto configuration(String clusterName, List<Integer> nodeIds) {
    var members = RaftConfigurationProto.newBuilder();
    for (int nodeId : nodeIds) members.addPeers(peer(clusterName, nodeId).getRaftPeerProto());
    return members.build();
  }

  private static RaftPeer peer(String clusterName, int nodeId) {
    return RaftPeer.newBuilder()
        .setId(RaftNames.peer(nodeId))
        .setAddress(PeerNames.of(clusterName, nodeId))
        .build();
  }

  /// Opens a group; creates it if it is not on disk. Returns when it takes part.
  RatisGroup join(RaftGroup group, StateMachine machine, ReplicaGuard guard) throws IOException {
    machines.put(group.getGroupId(), machine);
    try {
      server.groupManagement(GroupManagementRequest.newAdd(client, self, 0, group, false));
      GuardedGroup calls = groups.open(server.getDivision(group.getGroupId()));
      gate.admit(group.getGroupId(), guard);
      return new RatisGroup(server, group.getGroupId(), calls);
    } finally {
      machines.remove(group.getGroupId());
    }
  }

  /// Closes a group and keeps what is on disk. Groups can be closed at the same time.
  void leave(RaftGroupId group, ApplyThreadExit exit) throws IOException {
    gate.bar(group);
    groups.close(group);
    if (server.getLifeCycleState() != LifeCycle.State.RUNNING) return;
    CacheEviction.stop(server.getDivision(group).getRaftLog());
    exit.chooseLeaving();
    server.groupManagement(GroupManagementRequest.newRemove(client, self, 0, group, false, false));
  }

  /// Has members wait longer for votes that groups need for their first leader.
  ///
  /// @param extraMs than on a quiet machine, 0 or more; the longest so far counts
  synchronized void prolongFirstElections(long extraMs) {
    if (extraMs <= firstElectionExtraMs) return;
    firstElectionExtraMs = extraMs;
    RatisProperties.firstElections(server.getProperties(), extraMs);
  }

  /// Replaces the connections to a broker whenever it has a new IP address, until [#close].
  ///
  /// @param peers the brokers' internal APIs by node id
  public void followMoves(Supplier<Map<Integer, Address>> peers) {
    var check = new MovedPeers(peers, InetAddress::getAllByName, this::reconnect);
    moves = Thread.ofPlatform().daemon().name("peer-addresses").start(check);
  }

  /// In the background, because Ratis waits three seconds for the calls on each former connection.
  private void reconnect(int nodeId) {
    var cause = new IOException("the broker has moved");
    Thread.startVirtualThread(
        () -> server.getServerRpc().handleException(RaftNames.peer(nodeId), cause, true));
  }

  Peers peers() {
    return gate.peers();
  }

  Promises promises() {
    return promises;
  }

  FastAppendPaths paths() {
    return paths;
  }

  SnapshotChecks inspections() {
    return inspections;
  }

  /// Whether the server has stopped although [#close] was not called. It cannot start again.
  public boolean hasClosedByItself() {
    return hasEnded(server.getLifeCycleState()) && !isCloseRequested;
  }

  static boolean hasEnded(LifeCycle.State state) {
    return state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION;
  }

  /// Logs once that it [#hasClosedByItself]. To be called regularly, from one thread.
  public void logIfClosed() {
    if (hasLoggedClosing || !hasClosedByItself()) return;
    hasLoggedClosing = true;
    LOG.error(
        "The Raft server has closed, so this broker neither replicates nor hears from other members. Its probes fail until it is restarted. See docs/operate/crash-loops.md");
  }

  public int port() {
    return server.getServerRpc().getInetSocketAddress().getPort();
  }

  /// Returns when the port is free. Ratis goes on to wait three seconds for each channel on which
  /// it has left a stream open, as it does whenever a follower has refused an entry.
  ///
  /// @throws InterruptedIOException if the thread is interrupted
  @Override
  public void close() throws IOException {
    isCloseRequested = true;
    Thread following = moves;
    if (following != null) following.interrupt();
    int port = port();
    Thread closing = Thread.ofPlatform().daemon().name("close-ratis").start(this::closeWhole);
    try {
      boolean isDone = false;
      while (!isDone) isDone = closing.join(CLOSE_LOOK) || isFree(port);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Expected to close the port, but the wait was interrupted");
    }
  }

  private void closeWhole() {
    try {
      server.close();
    } catch (IOException e) {
      LOG.warn("Could not close Ratis", e);
    }
  }

  private boolean isFree(int port) {
    try {
      bind(host, port);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
