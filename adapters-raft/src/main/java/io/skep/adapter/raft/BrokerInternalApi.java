package io.skep.adapter.raft;

import io.skep.adapter.raft.log.Housekeeping;
import io.skep.adapter.raft.membership.AddressBook;
import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.membership.Extension;
import io.skep.adapter.raft.membership.GossipNode;
import io.skep.adapter.raft.membership.LinkWatch;
import io.skep.adapter.raft.membership.PeerAddresses;
import io.skep.adapter.raft.membership.RequirementWatch;
import io.skep.adapter.raft.membership.SharedPauses;
import io.skep.adapter.raft.membership.UpgradeCheck;
import io.skep.adapter.raft.proof.ProofGate;
import io.skep.adapter.raft.ratis.PeerNames;
import io.skep.adapter.raft.ratis.Promises;
import io.skep.adapter.raft.ratis.RatisServer;
import io.skep.adapter.raft.ratis.ReplicationGate;
import io.skep.adapter.raft.ratis.SnapshotChecks;
import io.skep.adapter.raft.ratis.fastpath.FastAppendPaths;
import io.skep.adapter.raft.ratis.fastpath.FollowerCalls;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.adapter.raft.storage.RunMarker;
import io.skep.disk.Disk;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.requirement.RequirementSettings;
import io.skep.port.in.DiskRoom;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.LogException;
import io.skep.port.out.UncleanExits;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A broker's internal API: Ratis' server with its port, which gossip shares.
@Singleton
public final class BrokerInternalApi implements InternalApi {
  private final InternalApiSettings settings;
  private final ClusterMembership membership;
  private final PeerAddresses addresses;
  private final DiskRoom disk;
  private final TransferLimit transfers;
  private final Promises promises;
  private final FollowerCalls followers;

  /// `null` if this broker neither compares guards nor probes other brokers, as is the next.
  private final RequirementSettings guards;

  private final BrokerClient brokers;

  private RequirementWatch guardWatch;
  private volatile RunningApi running;
  private volatile @Nullable RunMarker run;
  private boolean abandoned;

  /// `null` if this broker may start empty.
  private StartGate startGate;

  @Inject
  BrokerInternalApi(
      InternalApiSettings settings,
      ClusterMembership membership,
      PeerAddresses addresses,
      DiskRoom disk,
      TransferLimit transfers,
      BrokerClient brokers,
      RequirementSettings guards) {
    this(
        settings,
        membership,
        addresses,
        disk,
        transfers,
        new Promises(Disk.REAL::syncDirectory),
        FollowerCalls.over(brokers, membership),
        guards,
        brokers);
  }

  public BrokerInternalApi(
      InternalApiSettings settings,
      ClusterMembership membership,
      PeerAddresses addresses,
      DiskRoom disk,
      TransferLimit transfers,
      Promises promises,
      FollowerCalls followers) {
    this(settings, membership, addresses, disk, transfers, promises, followers, null, null);
  }

  private BrokerInternalApi(
      InternalApiSettings settings,
      ClusterMembership membership,
      PeerAddresses addresses,
      DiskRoom disk,
      TransferLimit transfers,
      Promises promises,
      FollowerCalls followers,
      RequirementSettings guards,
      BrokerClient brokers) {
    this.brokers = brokers;
    this.guards = guards;
    this.settings = settings;
    this.membership = membership;
    this.addresses = addresses;
    this.disk = disk;
    this.transfers = transfers;
    this.promises = promises;
    this.followers = followers;
  }

  @Override
  public synchronized void startThrough(StartGate gate) {
    startGate = gate;
  }

  @Override
  public void refuseOlderPeers() {
    var brokers = new ArrayList<>(settings.contactPoints());
    brokers.addAll(addressBook().read().values());
    brokers.removeIf(settings.advertised()::equals);
    UpgradeCheck.refuseOlderPeers(
        settings.clusterName(), brokers, settings.credentials(), settings.secrets());
  }

  private AddressBook addressBook() {
    return new AddressBook(
        settings.dataDirectory().resolve("raft"), settings.advertised(), settings.contactPoints());
  }

  @Override
  public synchronized void start() {
    if (running != null) return;
    Path directory = settings.dataDirectory().resolve("raft");
    if (startGate == null) new RestoreDirectory(settings.dataDirectory()).refuseUnfinishedRestore();
    var marker = BrokerMarker.claim(directory, settings, startGate != null);
    var peers = new PeerHistories(settings, membership, addresses instanceof ClusterMembership);
    var admission = new Admission(settings, marker, membership, peers, startGate);
    try {
      PeerNames.add(settings.clusterName(), addresses, settings.secrets());
      AddressBook book = addressBook();
      var known = book.read();
      // Records this start's address and contact points, even if no other broker ever moves.
      if (!known.isEmpty()) book.write(known);
      membership.recall(known);
      admission.begin();
      membership.onChange(() -> book.write(membership.internalApis()));
      var gossip =
          new GossipNode(
              settings.clusterName(),
              contactPoints(),
              settings.credentials(),
              settings.secrets(),
              settings.electionTimeoutMin(),
              membership);
      if (guards != null) {
        var extension = new Extension(gossip::extend, membership.runId());
        membership.watch(new SharedPauses(extension, true));
        guardWatch =
            RequirementWatch.ofBroker(
                settings, guards, directory, membership, extension::publishGuards);
        membership.watch(guardWatch);
        int self = settings.nodeId();
        membership.watch(
            new LinkWatch(
                GossipNode.brokerId(self),
                self,
                brokers,
                extension,
                settings.electionTimeoutMin()));
      }
      var inspections = new SnapshotChecks();
      var gate = new ReplicationGate(disk, peers);
      var doorkeeper =
          new Doorkeeper(
              new ProofGate(settings.secrets()), gossip.links(), gate, promises, inspections);
      var partitions = BrokerMarker.partitionsIn(directory);
      var housekeeping = new Housekeeping();
      var paths = new FastAppendPaths(followers, housekeeping, settings);
      var server =
          new RatisServer(
              settings, partitions, doorkeeper, gate, promises, inspections, paths, transfers);
      running = new RunningApi(marker, admission, server, gossip, housekeeping, disk, membership);
    } catch (IOException e) {
      throw new LogException(
          "Expected to start the internal API on '%s', but: %s. Check the data directory's disk and permissions"
              .formatted(directory, e),
          e);
    } finally {
      if (running == null) {
        closeGuardWatch();
        PeerNames.remove(settings.clusterName(), addresses);
        marker.close();
      }
    }
    run = RunMarker.begin(directory, InstantSource.system());
    if (abandoned) running.admission().abandon();
    RunningApi api = running;
    membership.onVanished(nodeId -> vanished(nodeId, api));
    api.server().followMoves(membership::internalApis);
    join();
  }

  /// Those that are configured, and where brokers were last seen.
  private List<Address> contactPoints() {
    var all = new LinkedHashSet<>(settings.contactPoints());
    all.addAll(membership.internalApis().values());
    return List.copyOf(all);
  }

  private void vanished(int nodeId, RunningApi api) {
    var present =
        membership.topology().brokers().stream()
            .map(Broker::nodeId)
            .filter(other -> other != nodeId)
            .toList();
    api.logs().forEach(log -> log.vanished(nodeId, present));
  }

  private void join() {
    Address advertised = settings.advertised();
    if (advertised.port() == 0)
      advertised = new Address(advertised.host(), running.server().port());
    running.admission().peers().listen();
    byte[] profile = membership.publishTo(running.gossip()::publish);
    running.gossip().start(GossipNode.brokerId(settings.nodeId()), advertised, profile);
  }

  @Override
  public synchronized void stop() {
    if (running == null) return;
    closeGuardWatch();
    // While the directory is still locked.
    if (run != null) run.end();
    running.close();
    running = null;
    PeerNames.remove(settings.clusterName(), addresses);
  }

  private void closeGuardWatch() {
    if (guardWatch != null) guardWatch.close();
  }

  @Override
  public synchronized void abandonStart() {
    abandoned = true;
    if (running != null) running.admission().abandon();
  }

  @Override
  public synchronized int port() {
    return running == null ? 0 : running.server().port();
  }

  /// @throws IllegalStateException if it is not running
  public synchronized RunningApi running() {
    if (running == null) {
      throw new IllegalStateException(
          "Expected the internal API to run before a partition is opened, but it does not");
    }
    return running;
  }

  /// See [io.skep.port.out.PartitionLogs#closedRaft].
  @Nullable String closedRaft() {
    RunningApi api = running;
    return api == null ? null : api.closedRaft();
  }

  /// See [io.skep.port.out.PartitionLogs#uncleanExits].
  UncleanExits uncleanExits() {
    RunMarker marker = run;
    return marker == null ? UncleanExits.NONE : marker.exits();
  }

  ClusterMembership membership() {
    return membership;
  }
}
