package io.skep.gateway.jobs;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Tenants;
import io.skep.gateway.secret.JobSecrets;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import io.skep.port.out.Scheduler;
import io.skep.port.out.Scheduler.Cancellable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// The requests for jobs of one type, the same tenants and processes, first come, first served.
///
/// While anybody waits, each partition that has a leader is in one of these states: it has said
/// that it has no jobs and will tell when it has; somebody is about to ask it; or asking it failed,
/// and it is asked again a little later. So nobody waits while there are jobs, and nobody asks in
/// vain.
final class JobLine {
  /// What a line needs of the world.
  ///
  /// @param commands takes back what could not be delivered
  record Outside(
      BrokerClient brokers,
      Membership membership,
      Scheduler scheduler,
      Clock clock,
      GatewaySettings settings,
      CommandGateway commands,
      WaitingCounts counts,
      JobSecrets secrets) {}

  private final String type;

  /// What its length is reported as.
  private final String name;

  private final Outside outside;
  private final Runnable onIdle;
  private final Turnstile turnstile = new Turnstile();

  /// Those that wait, by their numbers.
  private final TreeMap<Long, JobRequest> waiting = new TreeMap<>();

  private final List<PartitionNews> partitions = new ArrayList<>();
  private Topology seen = Topology.unknown();
  private long arrivals;
  private int reported;

  /// Those on their way, in the order in which they left.
  private final Set<JobPass> passes = new LinkedHashSet<>();

  private boolean leadersChanged;

  /// When the last leader was lost, if there was none left then; `null` if that never happened.
  private Long lostLeadersNanos;

  /// Where the next pass over all partitions starts.
  private long turn;

  private int emptyPasses;
  private long lastFullPassNanos;
  private Cancellable probe;
  private boolean closed;

  /// @param tenantIds whose jobs are asked for
  /// @param onIdle told inside the turnstile when nobody is in line any more
  JobLine(String type, List<String> tenantIds, Outside outside, Runnable onIdle) {
    this.type = type;
    boolean isPlain = tenantIds.isEmpty() || tenantIds.equals(List.of(Tenants.DEFAULT));
    this.name = isPlain ? type : type + " of " + String.join(", ", tenantIds);
    this.outside = outside;
    this.onIdle = onIdle;
  }

  void run(Runnable task) {
    turnstile.pass(
        () -> {
          task.run();
          report();
        });
  }

  private void report() {
    if (waiting.size() == reported) return;
    outside.counts().add(name, waiting.size() - reported);
    reported = waiting.size();
  }

  Outside outside() {
    return outside;
  }

  PartitionNews news(int partitionId) {
    return partitions.get(partitionId - 1);
  }

  /// Takes a request in.
  ///
  /// @param otherwise takes it if the line is closed
  void enter(JobRequest request, Runnable otherwise) {
    request.enter(this);
    run(
        () -> {
          if (closed) otherwise.run();
          else admit(request);
        });
  }

  private void admit(JobRequest request) {
    request.number = arrivals++;
    if (request.isCancelled()) {
      request.end();
    } else if (request.command.maxJobs() == 0) {
      // It can be given nothing. Zeebe lets it wait for its time to end, so that such workers do
      // not spin.
      setTimer(request);
    } else if (request.waitMs < 0 || request.isOdd() || isAllUnsure()) {
      passOverAll(request);
    } else {
      park(request);
    }
    wake();
    checkIdle();
  }

  /// Whether what is known of the partitions is not enough to wait for news from them.
  private boolean isAllUnsure() {
    return emptyPasses < outside.settings().longPolling().minEmptyResponses() || msToProbe() <= 0;
  }

  private long msToProbe() {
    return outside.settings().longPolling().probeTimeout().toMillis()
        - (outside.clock().nanoTime() - lastFullPassNanos) / 1_000_000;
  }

  void leave(JobRequest request) {
    run(
        () -> {
          // If it is on a pass, that ends with the answer that is under way.
          if (waiting.remove(request.number, request)) request.end();
          wake();
          checkIdle();
        });
  }

  /// A partition has jobs.
  void jobsAvailable(int partitionId) {
    run(
        () -> {
          refresh();
          if (partitionId >= 1 && partitionId <= partitions.size()) news(partitionId).disturb();
          wake();
        });
  }

  /// A broker will not tell what it promised to tell.
  void newsLost(int nodeId) {
    run(
        () -> {
          for (PartitionNews news : partitions) {
            if (news.leadership() != null && news.leadership().leader().nodeId() == nodeId) {
              news.disturb();
            }
          }
          wake();
        });
  }

  /// The topology may have changed.
  void topologyChanged() {
    run(this::wake);
  }

  void refresh() {
    Topology now = outside.membership().topology();
    if (now == seen) return;
    seen = now;
    boolean led = anyLeader();
    while (partitions.size() < now.partitionCount()) partitions.add(new PartitionNews());
    for (int p = 1; p <= partitions.size(); p++) {
      leadersChanged |= news(p).ledBy(now.leadershipOf(p));
    }
    if (led && !anyLeader()) lostLeadersNanos = outside.clock().nanoTime();
  }

  private boolean anyLeader() {
    for (PartitionNews news : partitions) if (news.leadership() != null) return true;
    return false;
  }

  private void passOverAll(JobRequest request) {
    refresh();
    lastFullPassNanos = outside.clock().nanoTime();
    pass(request, inTurn(), true);
  }

  private void pass(JobRequest request, int[] partitionIds, boolean full) {
    var pass = new JobPass(this, request, partitionIds, full);
    passes.add(pass);
    pass.goOn();
  }

  /// All partitions, from the one whose turn it is.
  private int[] inTurn() {
    int[] ids = new int[partitions.size()];
    if (ids.length == 0) return ids;
    var routing = new Routing(ids.length);
    for (int i = 0; i < ids.length; i++) ids[i] = routing.ofTurn(turn + i);
    turn++;
    return ids;
  }

  void passEnded(JobPass pass) {
    passes.remove(pass);
    if (pass.isFull() && !pass.hasDelivered()) emptyPasses++;
    JobRequest request = pass.request();
    if (request.isEnded()) {
      // Its receiver knows.
    } else if (request.isCancelled() || pass.hasDelivered()) {
      request.end();
    } else if (pass.isExhausted()) {
      request.fail(
          new Refused(
              Reason.RESOURCE_EXHAUSTED,
              "Expected to activate jobs of type '%s', but no jobs were found and at least one partition is overloaded, please try again later"
                  .formatted(type),
              -1));
    } else if (request.waitMs < 0) {
      endWithoutJobs(request);
    } else {
      park(request);
    }
    checkIdle();
  }

  /// Its time is over. Who could ask nobody in all of it cannot be told that there are no jobs.
  private void endWithoutJobs(JobRequest request) {
    refresh();
    boolean inVain =
        !anyLeader() && (lostLeadersNanos == null || lostLeadersNanos - request.startNanos <= 0);
    if (inVain) request.fail(nobodyToAsk());
    else request.end();
  }

  private Refused nobodyToAsk() {
    return new Refused(
        Reason.UNREACHABLE,
        "Expected to activate jobs of type '%s', but %s"
            .formatted(
                type,
                partitions.isEmpty() ? "no broker is known yet" : "no partition has a leader"),
        -1);
  }

  private void park(JobRequest request) {
    if (setTimer(request)) waiting.put(request.number, request);
  }

  /// @return whether there is time left; if not the request has ended
  private boolean setTimer(JobRequest request) {
    long leftMs = request.waitMs - (outside.clock().nanoTime() - request.startNanos) / 1_000_000;
    if (request.expired || leftMs <= 0) {
      endWithoutJobs(request);
      return false;
    }
    if (request.timer == null) {
      request.timer = outside.scheduler().schedule(leftMs, () -> run(() -> expire(request)));
    }
    return true;
  }

  private void expire(JobRequest request) {
    request.expired = true;
    // If it is on a pass it may still get what is under way.
    if (waiting.remove(request.number, request) || request.command.maxJobs() == 0) {
      endWithoutJobs(request);
    }
    checkIdle();
  }

  /// Sends out those who have waited longest to where there may be jobs and nobody else is looking.
  void wake() {
    refresh();
    if (leadersChanged) {
      leadersChanged = false;
      List.copyOf(passes).forEach(JobPass::leadersChanged);
    }
    if (waiting.isEmpty()) return;
    int count = 0;
    for (int i = 0; i < partitions.size(); i++) if (partitions.get(i).isWorthAsking()) count++;
    if (count > 0) {
      int[] worthAsking = new int[count];
      int found = 0;
      for (int id : inTurn()) if (news(id).isWorthAsking()) worthAsking[found++] = id;
      // Each takes its share, so that all of the partitions are asked at the same time if enough
      // are waiting.
      var sentOut = firstThatWait(count);
      for (int i = 0; i < sentOut.size(); i++) {
        int[] share = new int[Math.ceilDiv(count - i, sentOut.size())];
        for (int j = 0; j < share.length; j++) share[j] = worthAsking[i + j * sentOut.size()];
        pass(sentOut.get(i), share, false);
      }
    }
    arrangeTimers();
  }

  private List<JobRequest> firstThatWait(int most) {
    var first = new ArrayList<JobRequest>();
    while (first.size() < most && !waiting.isEmpty()) {
      JobRequest request = waiting.pollFirstEntry().getValue();
      if (request.isCancelled()) request.end();
      else first.add(request);
    }
    return first;
  }

  private void arrangeTimers() {
    if (waiting.isEmpty()) return;
    if (probe == null) {
      probe = outside.scheduler().schedule(Math.max(0, msToProbe()), () -> run(this::probe));
    }
    for (PartitionNews news : partitions) {
      if (news.lacksRetry()) {
        news.arrangeRetry(outside.scheduler(), () -> run(() -> retry(news)));
      }
    }
  }

  /// In case that news was lost on its way.
  private void probe() {
    probe = null;
    // Not if somebody has just done so.
    if (msToProbe() <= 0) firstThatWait(1).forEach(this::passOverAll);
    wake();
    checkIdle();
  }

  private void retry(PartitionNews news) {
    news.tryAgain();
    wake();
  }

  private void checkIdle() {
    if (waiting.isEmpty() && passes.isEmpty() && !closed) onIdle.run();
  }

  /// Lets nobody in any more. Only while nobody is in line.
  void close() {
    closed = true;
    if (probe != null) probe.cancel();
    partitions.forEach(PartitionNews::tryAgain);
  }
}
