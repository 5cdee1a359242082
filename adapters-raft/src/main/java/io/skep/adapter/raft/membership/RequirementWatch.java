package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.requirement.Peer;
import io.skep.domain.requirement.RequirementReport;
import io.skep.domain.requirement.RequirementSettings;
import io.skep.domain.requirement.RequirementState;
import io.skep.domain.requirement.RequirementStatus;
import io.skep.domain.requirement.StoredPolicy;
import io.skep.port.out.Membership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects [RequirementState] to gossip, the log and the data directory. Thread-safe.
public final class RequirementWatch {
  private static final Logger LOG = LoggerFactory.getLogger(RequirementWatch.class);
  private static final long INTERVAL_MS = 1_000;

  private final RequirementState state;
  private final @Nullable RequirementFile file;
  private final Supplier<List<Integer>> brokers;
  private final Consumer<byte[]> publisher;

  /// Gossip must not wait for the disk: other members would take this broker for dead.
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("guards").factory());

  private @Nullable Future<?> writing;
  private final Map<String, Peer> peers = new HashMap<>();
  private @Nullable RequirementReport published;
  private List<String> logged = List.of();
  private long dueAtMs = Long.MIN_VALUE;
  private volatile RequirementStatus status = new RequirementStatus(false, "");

  private RequirementWatch(
      RequirementState state,
      @Nullable RequirementFile file,
      Supplier<List<Integer>> brokers,
      Consumer<byte[]> publisher) {
    this.state = state;
    this.file = file;
    this.brokers = brokers;
    this.publisher = publisher;
  }

  /// Creates the watch of a standalone gateway.
  ///
  /// @param publisher takes the extension of this member's record; must not block
  public static RequirementWatch ofGateway(
      String id, RequirementSettings settings, Consumer<byte[]> publisher) {
    return new RequirementWatch(
        RequirementState.ofGateway(id, settings), null, List::of, publisher);
  }

  /// Creates the watch of a broker, with the policy that it has stored.
  ///
  /// @param directory that holds the broker's `broker.properties`
  /// @param publisher takes the extension of this member's record; must not block
  /// @throws IOException if the stored policy cannot be read
  public static RequirementWatch ofBroker(
      InternalApiSettings broker,
      RequirementSettings settings,
      Path directory,
      Membership membership,
      Consumer<byte[]> publisher)
      throws IOException {
    var file = new RequirementFile(directory);
    StoredPolicy stored = file.open(BrokerMarker.partitionsIn(directory));
    ClusterLayout kept = membership.topology().layout();
    int replicas = kept == null ? broker.replicationFactor() : kept.replicationFactor();
    String id = GossipNode.brokerId(broker.nodeId());
    return new RequirementWatch(
        RequirementState.ofBroker(id, settings, stored, replicas > 1, nowMs()),
        file,
        () -> {
          ClusterLayout layout = membership.topology().layout();
          return layout == null
              ? IntStream.range(0, broker.clusterSize()).boxed().toList()
              : layout.brokers();
        },
        publisher);
  }

  RequirementStatus status() {
    return status;
  }

  /// Records a change of another member, for the next [#tick].
  synchronized void changed(Member member) {
    Peer before = peers.get(member.id());
    if (!member.status().isPresent()) peers.remove(member.id());
    else read(member);
    if (!Objects.equals(before, peers.get(member.id()))) dueAtMs = Long.MIN_VALUE;
  }

  private void read(Member member) {
    String id = member.id();
    try {
      if (member.extension().length > 0)
        peers.put(id, new Peer(id, RequirementCodec.report(member.extension())));
    } catch (MalformedException e) {
      LOG.warn("Could not decode the guards of member '{}': {}", id, e.getMessage());
    }
  }

  /// See [RequirementState#clusterIsKnown].
  ///
  /// @return whether this broker is accepted
  synchronized boolean decide() {
    state.clusterIsKnown();
    update();
    return status.isAccepted();
  }

  synchronized void tick() {
    if (nowMs() >= dueAtMs) update();
  }

  private void update() {
    long nowMs = nowMs();
    dueAtMs = nowMs + INTERVAL_MS;
    state.update(peers.values(), brokers.get().stream().map(GossipNode::brokerId).toList(), nowMs);
    StoredPolicy stored = state.stored();
    if (file != null && stored != null) save(file, stored);
    RequirementReport report = state.report();
    if (!report.equals(published)) publisher.accept(RequirementCodec.encode(report));
    published = report;
    log(report.isAccepted());
    status = state.status();
  }

  /// If a write is still running, a later update saves the policy.
  private void save(RequirementFile to, StoredPolicy stored) {
    if (writer.isShutdown() || (writing != null && !writing.isDone())) return;
    writing = writer.submit(() -> to.save(stored));
  }

  /// Saves the latest policy and waits for that. Nothing is written afterwards.
  public void close() {
    synchronized (this) {
      StoredPolicy stored = state.stored();
      writing = null;
      if (file != null && stored != null) save(file, stored);
      writer.shutdown();
    }
    writer.close();
  }

  private void log(boolean isAccepted) {
    List<String> findings = state.findings();
    for (String finding : findings) {
      if (logged.contains(finding)) continue;
      if (isAccepted) LOG.warn(finding);
      else LOG.error(finding);
    }
    if (findings.isEmpty() && !logged.isEmpty())
      LOG.info("No running node lacks a security setting any more");
    logged = findings;
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }
}
