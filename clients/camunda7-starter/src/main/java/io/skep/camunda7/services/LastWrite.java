package io.skep.camunda7.services;

import io.skep.api.model.CorrelateMessageRequest;
import io.skep.api.model.Incident;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.Receipt;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// The changes that each thread has made and not yet read.
///
/// Camunda 7 returns from a call when the instance has reached its next wait states, and code
/// relies on that when it then reads. Such a read therefore waits for the outbox, and for the
/// delegates and listeners that Camunda 7 would have run in the call. It throws if they take longer
/// than the request timeout. For other code, it waits until the change is five seconds old.
///
/// If such a step has failed, Camunda 7's call would have thrown, so the first read does. If calls
/// wait for their steps, each read does until the incident is resolved.
final class LastWrite {
  private static final long GRACE_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long MEMORY_NANOS = Duration.ofMinutes(5).toNanos();
  private static final int MAX_WRITES = 10_000;
  private static final String REQUESTS =
      "org.springframework.web.context.request.RequestContextHolder";

  private final Cluster cluster;
  private final OpenJobs jobs;
  private final long timeoutNanos;
  private final @Nullable Class<?> requests;

  /// Oldest first.
  @SuppressWarnings("ThreadLocalUsage") // Each application has its own.
  private final ThreadLocal<Set<Write>> writes = new ThreadLocal<>();

  private static final class Write {
    final Change change;
    final WeakReference<Object> request;
    final long atNanos = System.nanoTime();
    boolean isCheckedForFailure;

    /// The command in the outbox, until it is known to be answered.
    @Nullable String commandId;

    @Nullable String messageName;

    Write(Change change, WeakReference<Object> request) {
      this.change = change;
      this.request = request;
    }

    boolean isYoungerThan(long nanos) {
      return System.nanoTime() - atNanos < nanos;
    }
  }

  LastWrite(Cluster cluster, Duration timeout) {
    this.cluster = cluster;
    jobs = cluster.jobs;
    timeoutNanos = timeout.toNanos();
    ClassLoader loader = cluster.api.loader();
    requests =
        ClassUtils.isPresent(REQUESTS, loader)
            ? ClassUtils.resolveClassName(REQUESTS, loader)
            : null;
  }

  void remember(Command command, Receipt receipt) {
    Command stored = cluster.outbox.uncommitted(receipt.id());
    if (stored == null) {
      boolean starts = InstanceIds.isKey(receipt.id());
      // A job that waited for its own instance would wait for itself.
      if (starts || !Inbox.isRunningJob())
        add(new Change(cluster, command, starts ? receipt.id() : null));
    } else if (!Inbox.isRunningJob()) {
      OpenTransaction transaction = OpenTransaction.of(cluster);
      Change change = transaction.changeOf(stored);
      transaction.onCommit(
          () -> {
            Write write = add(change);
            write.commandId = receipt.id();
            if (stored.path().startsWith("/v2/messages/"))
              write.messageName = new CorrelateMessageRequest(stored.body()).name();
          });
    }
  }

  private Write add(Change change) {
    Set<Write> own = writes.get();
    if (own == null) own = new LinkedHashSet<>();
    writes.set(own);
    for (var oldest = own.iterator(); oldest.hasNext(); oldest.remove())
      if (oldest.next().isYoungerThan(MEMORY_NANOS) && own.size() < MAX_WRITES) break;
    var write = new Write(change, new WeakReference<>(request()));
    own.add(write);
    return write;
  }

  void forget() {
    writes.remove();
  }

  /// Returns what identifies the web request that this thread serves, or else the thread.
  private Object request() {
    Object request =
        requests == null
            ? null
            : ReflectionUtils.invokeMethod(
                ClassUtils.getMethod(requests, "getRequestAttributes"), null);
    return request != null ? request : Thread.currentThread();
  }

  /// Waits before a command that selects its receivers, but at most for five seconds after the
  /// changes. Unlike a read, it does not throw.
  static void settle(Cluster cluster, @Nullable String instanceId, @Nullable String businessId) {
    cluster.lastWrite.await(Read.of("", true, instanceId, businessId, change -> true), false);
  }

  /// Waits until the read shows this thread's committed changes.
  ///
  /// @param isStrict whether to wait for the request timeout, and then throw
  @SuppressWarnings("ReferenceEquality")
  void await(Read read, boolean isStrict) {
    long deadlineNanos = System.nanoTime() + timeoutNanos;
    cluster.outbox.catchUp();
    cluster.announce(read);
    Set<Write> own = writes.get();
    if (own == null) return;
    // A pooled thread's earlier requests and jobs are not the caller's.
    Object request = request();
    own.removeIf(
        each -> !each.isYoungerThan(each.request.get() == request ? MEMORY_NANOS : GRACE_NANOS));
    if (own.isEmpty()) writes.remove();
    if (!read.namesInstances() && Inbox.isRunningJob()) return;
    var trees = new CallTrees(cluster, read);
    List<Write> relevant =
        own.stream()
            .filter(
                each ->
                    read.namesInstances()
                        ? trees.areAffectedBy(each.change)
                        : each.request.get() == request)
            .toList();
    if (relevant.isEmpty()) return;
    List<Write> strict =
        relevant.stream().filter(each -> isStrict && each.request.get() == request).toList();
    Write newest = relevant.get(relevant.size() - 1);
    var wait = new Wait(read, trees, relevant, strict);
    for (long pauseMs = 10; ; pauseMs = Math.min(2 * pauseMs, 200)) {
      boolean isInGrace = newest.isYoungerThan(GRACE_NANOS);
      String obstacle = wait.obstacle(isInGrace);
      if (obstacle == null) break;
      if (!isInGrace && System.nanoTime() - deadlineNanos > 0)
        throw cluster.failure(
            "Expected %s to show this thread's changes, but %s. Try again later, or raise skep.client.request-timeout",
            read.call(), obstacle);
      cluster.pause(pauseMs, obstacle);
    }
    Incident failed = failureOf(read, trees, wait, strict);
    boolean staysFailed = failed != null && cluster.waitTimeout != null;
    for (Write each : relevant) {
      boolean isCovered =
          !read.namesInstances()
              || (each.change.isAddressed()
                  && trees.areNamedBy(each.change)
                  && !each.change.throwsSignals());
      if (staysFailed) each.isCheckedForFailure = false;
      else if (isCovered && isStrict && each.commandId == null) own.remove(each);
    }
    // A query for incidents reports the failure itself.
    if (failed != null
        && !(staysFailed ? read.ignoresFailures() : read.call().contains("Incident")))
      throw jobs.refusalOf(read, failed);
  }

  private @Nullable Incident failureOf(Read read, CallTrees trees, Wait wait, List<Write> strict) {
    List<Write> causes =
        strict.stream()
            .filter(each -> !each.isCheckedForFailure && each.change.movesInstances())
            .filter(each -> trees.areAffectedBy(each.change))
            .toList();
    causes.forEach(each -> each.isCheckedForFailure = each.commandId == null);
    if (causes.isEmpty()) return null;
    List<ProcessInstance> changed =
        read.namesInstances() || causes.stream().anyMatch(each -> each.change.instance() == null)
            ? wait.instances()
            : causes.stream().map(each -> Objects.requireNonNull(each.change.instance())).toList();
    // The margin covers the duration of the command, and the difference between the clocks.
    Duration age = Duration.ofNanos(System.nanoTime() - causes.get(0).atNanos + GRACE_NANOS);
    return jobs.failureIn(changed, System.currentTimeMillis() - age.toMillis());
  }

  /// The wait of one read.
  private final class Wait {
    private final Read read;
    private final CallTrees trees;
    private final List<Write> relevant;
    private final Set<Write> strict;
    private @Nullable List<ProcessInstance> instances;
    private int looks;

    Wait(Read read, CallTrees trees, List<Write> relevant, List<Write> strict) {
      this.read = read;
      this.trees = trees;
      this.relevant = relevant;
      this.strict = new HashSet<>(strict);
    }

    /// Returns what the read still waits for, or null.
    @Nullable String obstacle(boolean isInGrace) {
      looks++;
      var messages = new ArrayList<String>();
      for (Write each : relevant) {
        if (each.commandId == null) continue;
        // A transaction's snapshot may never show the answer, but another connection is scarce.
        Outbox.Progress progress = cluster.outbox.progressOf(each.commandId, looks > 4);
        if (progress == Outbox.Progress.ANSWERED) {
          each.commandId = null;
          instances = null;
        } else if (progress == Outbox.Progress.TOO_EARLY && each.messageName != null)
          messages.add(each.messageName);
        else if (isInGrace || strict.contains(each))
          return "the command '%s' is still in the outbox".formatted(each.change.description);
      }
      String running = runningCode(isInGrace);
      if (running != null || messages.isEmpty()) return running;
      // A message that nothing waits for changes nothing. One that was just delivered starts code.
      Map<String, ?> open = Map.of("isOpen", true, "messageName", Map.of("$in", messages));
      if ((isInGrace || !strict.isEmpty())
          && !cluster.searchTrees("message-subscriptions", instances(), open).isEmpty())
        return "a message is still in the outbox";
      return runningCode(isInGrace);
    }

    private @Nullable String runningCode(boolean isInGrace) {
      for (Job job : jobs.of(instances())) {
        boolean counts =
            isInGrace
                || (strict.stream().anyMatch(each -> each.change.movesInstances())
                    && jobs.isSynchronous(job));
        if (counts && jobs.canRun(job)) return OpenJobs.describe(job);
      }
      return null;
    }

    private List<ProcessInstance> instances() {
      if (instances != null) return instances;
      var all = new ArrayList<ProcessInstance>(trees.named());
      var spreading = new ArrayList<Change>();
      for (Write each : relevant) {
        Change change = each.change;
        ProcessInstance own =
            read.namesInstances() && trees.areNamedBy(change) && !all.isEmpty()
                ? null
                : change.instance();
        if (own != null) all.add(own);
        if (read.namesInstances()) continue;
        if (!change.isAddressed() || change.throwsSignals()) spreading.add(change);
        else if (own == null) all.addAll(change.withBusinessId());
      }
      if (!spreading.isEmpty()) all.addAll(reachedBy(spreading));
      instances = all;
      return all;
    }

    /// Skep does not say whom a signal has reached, so this returns the busy instances that it can.
    private List<ProcessInstance> reachedBy(List<Change> changes) {
      var reached = new ArrayList<ProcessInstance>();
      for (String key :
          jobs.ofAllInstances().stream().map(Job::processInstanceKey).distinct().toList()) {
        var busy = new CallTrees(cluster, Read.of("", true, key, null, any -> true));
        if (changes.stream().anyMatch(busy::areAffectedBy)) reached.addAll(busy.named());
      }
      return reached;
    }
  }
}
