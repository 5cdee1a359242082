package io.skep.e2e.faults;

import io.skep.e2e.Models;
import io.skep.harness.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Finds in the history whether the cluster serves its clients, and since when.
///
/// @param since only calls that were invoked later count
record Progress(CallHistory history, Instant since) {
  private static final List<Integer> PARTITIONS =
      IntStream.rangeClosed(1, ZonedCluster.PARTITIONS).boxed().toList();

  static Progress fromNow(CallHistory history) {
    return new Progress(history, history.now());
  }

  /// Each of these gateways writes to and reads from each partition.
  static List<String> registersThrough(List<Integer> gateways) {
    var goals = new ArrayList<String>();
    for (int gateway : gateways) {
      for (int partition : PARTITIONS) {
        goals.add(access("a write", partition, gateway));
        goals.add(access("a read", partition, gateway));
      }
    }
    return goals;
  }

  /// Each partition gives a worker a job, and accepts a completion.
  static List<String> jobs() {
    var goals = new ArrayList<String>();
    for (int partition : PARTITIONS) {
      goals.add("a job from partition " + partition);
      goals.add("a completion on partition " + partition);
    }
    return goals;
  }

  /// Jobs arrive in each of the three ways.
  static List<String> deliveries() {
    return List.of(
        delivery("Push", Call.Api.GRPC),
        delivery("Poll", Call.Api.GRPC),
        delivery("Poll", Call.Api.REST));
  }

  private static String access(String what, int partition, int gateway) {
    return "%s on partition %d through gateway %d".formatted(what, partition, gateway);
  }

  private static String delivery(String request, Call.Api api) {
    return "a job by %s over %s".formatted(request, api);
  }

  private static List<String> goalsOf(Call call) {
    if (call.request() instanceof Request.Write write)
      return List.of(access("a write", Models.partitionOf(write.instanceKey()), call.gateway()));
    if (call.request() instanceof Request.Read read)
      return List.of(access("a read", Models.partitionOf(read.instanceKey()), call.gateway()));
    if (call.request() instanceof Request.Complete complete)
      return List.of("a completion on partition " + Models.partitionOf(complete.jobKey()));
    var goals = new ArrayList<String>();
    if (call.reply() instanceof Reply.Jobs(var jobs)) {
      for (Reply.Job job : jobs) {
        goals.add("a job from partition " + Models.partitionOf(job.key()));
        goals.add(delivery(call.request().getClass().getSimpleName(), call.api()));
      }
    }
    return Collections.unmodifiableList(goals);
  }

  /// When each goal was first reached.
  private Map<String, Instant> reached() {
    var times = new HashMap<String, Instant>();
    for (Call call : history.acknowledgedSince(since)) {
      for (String goal : goalsOf(call))
        times.merge(goal, call.ended(), (one, other) -> one.isBefore(other) ? one : other);
    }
    return times;
  }

  /// Waits for goals, and returns those that were not reached in time.
  List<String> missing(List<String> goals, Duration timeout) {
    return Await.within(timeout)
        .every(200)
        .valueOrLast(
            () -> {
              Map<String, Instant> reached = reached();
              return goals.stream().filter(goal -> !reached.containsKey(goal)).toList();
            },
            List::isEmpty);
  }

  /// Waits for goals, and returns how long it took to reach the last one.
  Duration await(List<String> goals) {
    List<String> missing = missing(goals, ZonedCluster.PATIENCE);
    if (!missing.isEmpty())
      throw new AssertionError("Expected within %s: %s".formatted(ZonedCluster.PATIENCE, missing));
    Instant last = goals.stream().map(reached()::get).max(Instant::compareTo).orElse(since);
    return Duration.between(since, last);
  }
}
