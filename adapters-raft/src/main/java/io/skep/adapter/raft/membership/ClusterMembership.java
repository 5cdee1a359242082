package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.ClusterView;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.admission.Lineage;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.domain.engine.Engine;
import io.skep.domain.requirement.RequirementStatus;
import io.skep.port.out.Membership;
import io.skep.port.out.ProviderPauses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Who is in the cluster and who leads what, as gossip brings it. A broker knows of itself before
/// anything comes.
public final class ClusterMembership implements Membership, PeerAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);

  private final ClusterView view = new ClusterView();
  private final KnownLayouts layouts = new KnownLayouts();
  private final Map<String, BrokerProfile> others = new HashMap<>();
  private final Map<String, DataClaim> claims = new HashMap<>();
  private final Map<Integer, Address> internalApis = new ConcurrentHashMap<>();

  /// By node id, also of brokers that are away.
  private final Map<Integer, Integer> logicVersions = new ConcurrentHashMap<>();

  /// Never 0, because some bits of a UUID are fixed.
  private final long runId = UUID.randomUUID().getLeastSignificantBits();

  private final Set<Long> metRunIds = ConcurrentHashMap.newKeySet();

  private final List<Consumer<Topology>> listeners = new CopyOnWriteArrayList<>();
  private final List<IntConsumer> vanishListeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> addressListeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger untold = new AtomicInteger();
  private final AtomicBoolean telling = new AtomicBoolean();

  /// `null` on a gateway.
  private BrokerProfile self;

  /// `null` on a gateway and before the start.
  private DataClaim claim;

  private Consumer<byte[]> publisher = _ -> {};
  private volatile Runnable claimListener = () -> {};
  private volatile Topology topology = Topology.unknown();

  /// `null` before the start, and on a broker that keeps its data in memory.
  private volatile RequirementWatch guards;

  /// `null` in the same cases.
  private volatile LinkWatch links;

  /// `null` in the same cases.
  private volatile SharedPauses pauses;

  /// Whether this is a gateway that must not reach any broker, because it is not accepted yet.
  private boolean hidesBrokers;

  /// @param self what a broker says of itself, or `null` on a gateway
  public ClusterMembership(BrokerProfile self) {
    this.self = self;
    refresh();
  }

  public static BrokerProfile profile(InternalApiSettings settings) {
    return new BrokerProfile(
        settings.nodeId(),
        settings.commandApi(),
        settings.version(),
        settings.clusterSize(),
        settings.partitionCount(),
        settings.replicationFactor(),
        List.of());
  }

  /// Has changes of what this broker says of itself told to others, beginning with what it says
  /// now.
  ///
  /// @return what it says now
  public synchronized byte[] publishTo(Consumer<byte[]> consumer) {
    publisher = consumer;
    return word();
  }

  private byte[] word() {
    if (claim == null) return ProfileCodec.encode(self);
    ClusterLayout layout = layouts.own().layout();
    return ProfileCodec.encode(layout == null ? self : self.in(layout), claim, layouts.own());
  }

  /// Changes what this broker says of data directories.
  public synchronized void claim(DataClaim changed) {
    claim = changed;
    publisher.accept(word());
  }

  /// What this broker says of data directories, `null` if nothing.
  public synchronized DataClaim claim() {
    return claim;
  }

  /// What the other brokers that are alive say of data directories, by node id.
  public synchronized Map<Integer, DataClaim> claims() {
    var byNode = new TreeMap<Integer, DataClaim>();
    claims.forEach((id, said) -> byNode.put(others.get(id).nodeId(), said));
    if (self != null) byNode.remove(self.nodeId());
    return byNode;
  }

  /// The newest layout that this member follows, `null` if there is none but the configured one.
  public synchronized ClusterLayout layout() {
    return layouts.own().layout();
  }

  /// Sets whether this member may follow the layout of another forced recovery than its own.
  public synchronized void followOnly(Predicate<ClusterLayout> rule) {
    layouts.followOnly(rule);
  }

  /// The layouts of the brokers that know of another forced recovery than this member, by node id.
  /// A broker without a layout has `null`.
  public synchronized Map<Integer, ClusterLayout> ofOtherRecoveries() {
    var found = new TreeMap<Integer, ClusterLayout>();
    for (BrokerProfile other : others.values())
      if (layouts.hasOtherRecovery(other.nodeId()))
        found.put(other.nodeId(), layouts.layoutOf(other.nodeId()));
    return found;
  }

  /// The histories of the other brokers that are alive, except [#ofOtherRecoveries].
  public synchronized List<Lineage> lineages() {
    var lineages = new ArrayList<Lineage>();
    claims()
        .forEach(
            (nodeId, said) -> lineages.add(new Lineage(nodeId, said, layouts.backupIdOf(nodeId))));
    lineages.removeIf(each -> layouts.hasOtherRecovery(each.nodeId()));
    return lineages;
  }

  /// Has it told that [#claims] may have changed, on the thread that brings news.
  public void onClaim(Runnable listener) {
    claimListener = listener;
  }

  /// Compares this member's guards with the cluster's from now on. To be called before gossip
  /// starts.
  public void watch(RequirementWatch watch) {
    synchronized (this) {
      guards = watch;
      hidesBrokers = self == null;
    }
    watch.tick();
  }

  /// Probes the brokers from now on. To be called before gossip starts.
  public void watch(LinkWatch watch) {
    links = watch;
  }

  /// Shares the pauses of providers from now on. To be called before gossip starts.
  public void watch(SharedPauses shared) {
    pauses = shared;
  }

  @Override
  public ProviderPauses providerPauses() {
    SharedPauses shared = pauses;
    return shared == null ? ProviderPauses.NONE : shared;
  }

  @Override
  public Reachability reachability() {
    LinkWatch watch = links;
    return watch == null ? Reachability.INTACT : watch.reachability();
  }

  @Override
  public RequirementStatus guards() {
    RequirementWatch watch = guards;
    return watch == null ? RequirementStatus.OK : watch.status();
  }

  /// Whether this broker's guards allow it to open partitions. To be asked once it has heard from
  /// enough brokers to found or join the cluster.
  public boolean checkGuards() {
    return guards().isAccepted() || guards.decide();
  }

  @Override
  public Topology topology() {
    return topology;
  }

  @Override
  public void onChange(Consumer<Topology> listener) {
    listeners.add(listener);
  }

  @Override
  public void publish(PartitionState state) {
    if (self == null) {
      throw new IllegalStateException(
          "Expected a broker to publish %s, but this is a gateway".formatted(state));
    }
    change(() -> self = self.with(state));
  }

  @Override
  public void publish(ClusterLayout layout) {
    change(() -> layouts.offer(layout));
  }

  @Override
  public void withdraw(int partitionId) {
    change(() -> self = self.without(partitionId));
  }

  /// This broker has data of the cluster that began like this, and follows no layout of another.
  public void belongTo(Founding founding) {
    change(() -> layouts.belongTo(founding));
  }

  /// See [io.skep.port.out.Layouts#report].
  public void report(LayoutProgress progress) {
    change(() -> layouts.report(progress));
  }

  /// See [io.skep.port.out.Layouts#progress].
  public synchronized Map<Integer, LayoutProgress> progress() {
    Map<Integer, LayoutProgress> all = layouts.progress();
    all.put(self.nodeId(), layouts.own().progress());
    return all;
  }

  /// What the other brokers that are alive say of themselves.
  public synchronized List<BrokerProfile> others() {
    return List.copyOf(others.values());
  }

  /// Changes what this member says of itself.
  private void change(Runnable change) {
    synchronized (this) {
      change.run();
      if (self != null) publisher.accept(word());
      refresh();
    }
    tell();
  }

  @Override
  public void correct(int partitionId, int leader) {
    synchronized (this) {
      view.correct(partitionId, leader, nowMs());
      refresh();
    }
    tell();
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  /// Takes what gossip says of another member.
  void changed(Member member) {
    if (guards != null) guards.changed(member);
    if (links != null) links.changed(member);
    if (pauses != null) pauses.changed(member);
    meet(member);
    boolean moved;
    boolean claimed;
    synchronized (this) {
      BrokerProfile profile = member.status().isPresent() ? profileOf(member) : null;
      BrokerProfile known =
          profile == null ? others.remove(member.id()) : others.put(member.id(), profile);
      Set<Integer> separated = ofOtherRecoveries().keySet();
      hearLayout(member, known, profile);
      if (profile != null) warnOfDifference(known, profile);
      DataClaim said = profile == null ? null : claimOf(member);
      DataClaim before = said == null ? claims.remove(member.id()) : claims.put(member.id(), said);
      claimed = !Objects.equals(before, said) || !separated.equals(ofOtherRecoveries().keySet());
      if (said != null) logicVersions.put(profile.nodeId(), logicVersionOf(member));
      // The address of somebody who is gone is kept: Ratis may find out earlier that it is back.
      moved =
          profile != null
              && !member.address().equals(internalApis.put(profile.nodeId(), member.address()));
      refresh();
    }
    if (moved) addressListeners.forEach(Runnable::run);
    if (claimed) claimListener.run();
    tell();
  }

  private void meet(Member member) {
    try {
      long met = member.extension().length == 0 ? 0 : Extension.runId(member.extension());
      if (met != 0) metRunIds.add(met);
    } catch (MalformedException _) {
      // The watches report it.
    }
  }

  @Override
  public long runId() {
    return runId;
  }

  @Override
  public boolean hasMet(long otherRunId) {
    return otherRunId == runId || metRunIds.contains(otherRunId);
  }

  /// @param known what it had said of itself; as `profile`, `null` if it is no broker that is there
  private void hearLayout(Member member, BrokerProfile known, BrokerProfile profile) {
    LayoutReport before = layouts.own();
    try {
      if (profile != null) hearLayout(profile.nodeId(), member.profile());
      else if (known != null) layouts.gone(known.nodeId());
    } catch (MalformedException e) {
      LOG.warn(
          "Could not decode the cluster layout from member '{}': {}", member.id(), e.getMessage());
    }
    if (self == null) layouts.forgetUnsaid();
    else if (layouts.own() != before) publisher.accept(word());
  }

  private void hearLayout(int nodeId, byte[] profile) throws MalformedException {
    LayoutReport word = ProfileCodec.layout(profile);
    DataClaim said = ProfileCodec.claim(profile);
    boolean isOfOtherHistory =
        claim != null
            && said != null
            && layouts.belongsToCluster()
            && new Lineage(self.nodeId(), claim, layouts.backupId())
                .differsFrom(new Lineage(nodeId, said, word.backupId()));
    layouts.heard(nodeId, word, isOfOtherHistory);
  }

  /// @return `null` if it says nothing, or may be dead
  private static DataClaim claimOf(Member member) {
    if (member.status() != MemberStatus.ALIVE) return null;
    try {
      return ProfileCodec.claim(member.profile());
    } catch (MalformedException e) {
      LOG.warn(
          "Could not decode the data directory status from member '{}': {}",
          member.id(),
          e.getMessage());
      return null;
    }
  }

  private static int logicVersionOf(Member member) {
    try {
      return ProfileCodec.logicVersion(member.profile());
    } catch (MalformedException e) {
      throw new IllegalStateException("Expected a profile that could be read before", e);
    }
  }

  @Override
  public int commonLogicVersion(int ofSilent) {
    int common = Engine.LOGIC_VERSION;
    if (self == null) {
      // A gateway is not told how many brokers there are.
      for (int known : logicVersions.values()) common = Math.min(common, known);
      return common;
    }
    ClusterLayout layout = topology.layout();
    List<Integer> brokers =
        layout == null ? IntStream.range(0, self.clusterSize()).boxed().toList() : layout.brokers();
    for (int id : brokers)
      if (id != self.nodeId()) common = Math.min(common, logicVersions.getOrDefault(id, ofSilent));
    return common;
  }

  /// Takes that a member's process has ended, as far as can be told.
  void vanished(Member member) {
    BrokerProfile broker;
    synchronized (this) {
      broker = others.get(member.id());
    }
    if (broker != null) vanishListeners.forEach(each -> each.accept(broker.nodeId()));
  }

  /// Has it told when a broker's process has ended, as far as can be told; long before the topology
  /// does without it.
  ///
  /// @param listener takes node ids; must not block
  public void onVanished(IntConsumer listener) {
    vanishListeners.add(listener);
  }

  /// Brokers that have been told different things of the cluster disagree on where keys belong.
  private void warnOfDifference(BrokerProfile before, BrokerProfile other) {
    if (self == null || before != null || self.hasSameClusterAs(other)) return;
    // Then the configuration does not count, or one of the two waits to be added.
    if (layouts.own().layout() != null
        || layouts.hasOtherRecovery(other.nodeId())
        || Math.max(self.nodeId(), other.nodeId())
            >= Math.min(self.clusterSize(), other.clusterSize())) return;
    LOG.error(
        "All brokers must have the same clusterSize, partitionsCount and replicationFactor, but broker {} has {}, {} and {}, and this one {}, {} and {}. Correct the misconfigured broker now",
        other.nodeId(),
        other.clusterSize(),
        other.partitionCount(),
        other.replicationFactor(),
        self.clusterSize(),
        self.partitionCount(),
        self.replicationFactor());
  }

  private static BrokerProfile profileOf(Member member) {
    if (member.address() == null) return null;
    try {
      return ProfileCodec.decode(member.profile());
    } catch (MalformedException e) {
      LOG.warn("Could not decode the profile of member '{}': {}", member.id(), e.getMessage());
      return null;
    }
  }

  /// Takes addresses that were known before, for as long as gossip brings none.
  public void recall(Map<Integer, Address> addresses) {
    addresses.forEach(internalApis::putIfAbsent);
  }

  /// Where brokers were last seen.
  public Map<Integer, Address> internalApis() {
    return Map.copyOf(internalApis);
  }

  /// To be called now and then: some things become true by the passing of time.
  void tick() {
    if (guards != null) guards.tick();
    if (links != null) links.tick(topology, nowMs());
    if (pauses != null) pauses.tick();
    synchronized (this) {
      if (hidesBrokers && guards().isAccepted()) hidesBrokers = false;
      else if (nowMs() < view.nextChangeAtMs()) return;
      refresh();
    }
    tell();
  }

  private void refresh() {
    if (hidesBrokers) return;
    var present = new ArrayList<>(others.values());
    present.removeIf(other -> layouts.isShutOut(other.nodeId()));
    if (self != null) {
      present.removeIf(other -> other.nodeId() == self.nodeId());
      present.add(self);
    }
    view.report(present, layouts.own().layout());
    Topology changed = view.topology(nowMs());
    if (changed.equals(topology)) return;
    topology = changed;
    untold.incrementAndGet();
  }

  /// Tells listeners of the newest topology, not under the lock and one call at a time. Whoever
  /// comes while another tells leaves it to that one.
  private void tell() {
    for (int seen = untold.get();
        seen > 0 && telling.compareAndSet(false, true);
        seen = untold.get()) {
      try {
        Topology newest = topology;
        for (var listener : listeners) listener.accept(newest);
        untold.addAndGet(-seen);
      } finally {
        telling.set(false);
      }
    }
  }

  @Override
  public Optional<Address> of(int nodeId) {
    return Optional.ofNullable(internalApis.get(nodeId));
  }

  @Override
  public Runnable onChange(Runnable listener) {
    addressListeners.add(listener);
    return () -> addressListeners.remove(listener);
  }
}
