package io.skep.gateway.statistics;

import static io.skep.domain.view.ProcessInstanceFields.DURATION;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.gateway.statistics.VersionSampler.WITH_INCIDENT;
import static io.skep.gateway.statistics.VersionSampler.any;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.statistics.Share.Pair;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Counts the [Cohorts] of two samples. It runs one search at a time, so that a comparison does not
/// fill the queue of searches. An instance of this class serves one comparison.
final class CohortSampler {
  /// Each element costs four searches, and each end event two.
  private static final int MAX_ELEMENTS = 4;

  private static final int MAX_END_EVENTS = 8;

  /// Large samples would otherwise show irrelevant differences of the duration.
  static final double DURATION_TOLERANCE = 1.1;

  /// Versions that replace each other overlap for a moment. They ran side by side only if one has
  /// this share of its instances in the overlap.
  private static final double MIN_SHARE_IN_OVERLAP = 0.01;

  private static final Condition COMPLETED = STATE.equalTo(ProcessInstanceState.COMPLETED);

  private final Queries queries;
  private final TenantScope scope;
  private final Version baseline;
  private final Version candidate;
  private final long nowMs;

  /// The period in which both versions started instances, or else the one in which either did.
  private StartBins bins;

  /// Completes after the last search that was requested.
  private CompletableFuture<?> searches = completedFuture(true);

  /// A sample and its instances by state, within [#bins].
  private static final class Version {
    final VersionSample sample;
    BinCounts all = BinCounts.NONE;
    BinCounts running = BinCounts.NONE;
    BinCounts canceled = BinCounts.NONE;

    Version(VersionSample sample) {
      this.sample = sample;
    }
  }

  /// A share that is known once the searches have ended.
  private record Pending(Supplier<Share> baseline, Supplier<Share> candidate) {
    Pair get() {
      return new Pair(baseline.get(), candidate.get());
    }
  }

  /// @param nowMs epoch milliseconds, from before the samples were counted
  CohortSampler(
      Queries queries,
      TenantScope scope,
      VersionSample baseline,
      VersionSample candidate,
      long nowMs) {
    this.queries = queries;
    this.scope = scope;
    this.baseline = new Version(baseline);
    this.candidate = new Version(candidate);
    this.nowMs = nowMs;
    bins = new StartBins(0, 0);
  }

  /// @param changedAtMs when the share or condition of the versions' rollout changed; `null` if no
  ///   rollout is known to cover the period, so that the versions may have run one after the other
  CompletionStage<Cohorts> count(@Nullable List<Long> changedAtMs) {
    StartBins before = baseline.sample.starts();
    StartBins after = candidate.sample.starts();
    if (before == null || after == null) return completedFuture(Cohorts.none());
    long firstMs = Math.max(before.firstMs(), after.firstMs());
    long lastMs = Math.min(before.lastMs(), after.lastMs());
    var whole =
        new StartBins(
            Math.min(before.firstMs(), after.firstMs()), Math.max(before.lastMs(), after.lastMs()));
    if (firstMs > lastMs)
      return changedAtMs == null ? countPooled(whole) : completedFuture(Cohorts.none());
    return countStates(new StartBins(firstMs, lastMs))
        .thenCompose(
            _ -> {
              if (changedAtMs != null) return countShares(Strata.byStart(bins, changedAtMs));
              return ranSideBySide()
                  ? countShares(Strata.byStart(bins, List.of()))
                  : countPooled(whole);
            });
  }

  private CompletionStage<Cohorts> countPooled(StartBins whole) {
    return countStates(whole).thenCompose(_ -> countShares(Strata.pooled(whole)));
  }

  private boolean ranSideBySide() {
    return baseline.all.total() > 0
        && candidate.all.total() > 0
        && (isOftenInOverlap(baseline) || isOftenInOverlap(candidate));
  }

  private static boolean isOftenInOverlap(Version version) {
    double least = version.sample.instances() * MIN_SHARE_IN_OVERLAP;
    return version.all.total() >= Math.max(Verdicts.MIN_FOR_DIFFERENCE, least);
  }

  private CompletableFuture<?> countStates(StartBins period) {
    bins = period;
    for (Version version : List.of(baseline, candidate))
      search(
          version,
          Condition.ALWAYS,
          List.of(STATE),
          groups -> {
            version.all = BinCounts.of(bins, groups);
            version.running = inState(groups, ProcessInstanceState::isRunning);
            version.canceled =
                inState(
                    groups, each -> !each.isRunning() && each != ProcessInstanceState.COMPLETED);
          });
    return searches;
  }

  private BinCounts inState(List<Tally.Group> groups, Predicate<ProcessInstanceState> wanted) {
    return BinCounts.of(
        bins,
        groups.stream()
            .filter(group -> wanted.test(requireNonNull(STATE.typed(group.values().getFirst()))))
            .toList());
  }

  private CompletionStage<Cohorts> countShares(Strata strata) {
    return sharedElements().thenCompose(elements -> countShares(strata, elements));
  }

  /// The elements with most of the candidate's incidents, if an instance of the baseline has ever
  /// reached them. The others may be new, so that no instance of the baseline can get there.
  private CompletionStage<List<String>> sharedElements() {
    var shared = new ArrayList<String>();
    Map<String, Long> counts = candidate.sample.incidentElements();
    List<String> ids =
        counts.keySet().stream()
            .sorted(Comparator.comparingLong(id -> -counts.getOrDefault(id, 0L)))
            .limit(MAX_ELEMENTS)
            .toList();
    for (String id : ids) {
      Condition visit =
          Condition.all(
              ElementInstanceFields.PROCESS_DEFINITION_KEY.equalTo(
                  baseline.sample.side().processDefinitionKey()),
              ElementInstanceFields.ELEMENT_ID.equalTo(id));
      var search = new Search(Entity.ELEMENT_INSTANCE, visit, List.of(), Page.first(1), false);
      searches =
          searches
              .thenCompose(_ -> queries.search(scope, search))
              .thenAccept(
                  found -> {
                    if (!found.hits().isEmpty()) shared.add(id);
                  });
    }
    return searches.thenApply(_ -> shared);
  }

  private CompletionStage<Cohorts> countShares(Strata strata, List<String> elements) {
    Pending incidents = new Pending(incidents(baseline), incidents(candidate));
    var incidentsAt = new LinkedHashMap<String, Pending>();
    for (String id : elements)
      incidentsAt.put(id, new Pending(incidentsAt(baseline, id), incidentsAt(candidate, id)));
    Pending others =
        elements.isEmpty()
            ? incidents
            : new Pending(
                incidentsExcept(baseline, elements), incidentsExcept(candidate, elements));
    var endEvents = new LinkedHashMap<String, Pending>();
    for (String id : endEvents())
      endEvents.put(
          id, new Pending(outcome(baseline, reached(id)), outcome(candidate, reached(id))));
    var slower = new ArrayList<Pending>();
    for (long limitMs : limitsMs(baseline, 50, 90))
      slower.add(durations(limitMs, tolerated(limitMs)));
    var faster = new ArrayList<Pending>();
    for (long limitMs : limitsMs(candidate, 50)) faster.add(durations(tolerated(limitMs), limitMs));
    return searches.thenApply(
        _ ->
            new Cohorts(
                strata,
                incidents.get(),
                known(incidentsAt),
                new Pair(soFar(others.baseline().get()), soFar(others.candidate().get())),
                new Pair(canceled(baseline), canceled(candidate)),
                known(endEvents),
                slower.stream().map(Pending::get).toList(),
                faster.isEmpty() ? null : faster.getFirst().get()));
  }

  private static Map<String, Pair> known(Map<String, Pending> pending) {
    var pairs = new LinkedHashMap<String, Pair>();
    pending.forEach((id, each) -> pairs.put(id, each.get()));
    return pairs;
  }

  private static Share soFar(Share share) {
    return new Share(share.instances(), share.hits());
  }

  private static Share canceled(Version version) {
    return new Share(version.all, version.canceled, version.running);
  }

  private Supplier<Share> incidents(Version version) {
    if (version.sample.side().figures().incidents() > 0) return outcome(version, WITH_INCIDENT);
    return () -> new Share(version.all, BinCounts.NONE, version.running);
  }

  private Supplier<Share> incidentsAt(Version version, String id) {
    var gotThere = count(version, any(COMPLETED, reached(id)));
    var hits = count(version, ownIncident(IncidentFields.ELEMENT_ID.equalTo(id)));
    return () -> new Share(gotThere.join(), hits.join());
  }

  /// Includes the incidents of called instances.
  private Supplier<Share> incidentsExcept(Version version, List<String> ids) {
    var there = ownIncident(IncidentFields.ELEMENT_ID.in(ids));
    return outcome(version, Condition.all(WITH_INCIDENT, new Condition.Unrelated(there)));
  }

  private Supplier<Share> outcome(Version version, Condition condition) {
    var hits = count(version, condition);
    return () -> new Share(version.all, hits.join(), version.running);
  }

  private List<String> endEvents() {
    var ids = new TreeSet<>(baseline.sample.side().endEvents().keySet());
    ids.addAll(candidate.sample.side().endEvents().keySet());
    return ids.stream()
        .sorted(
            Comparator.comparingDouble(
                id -> -Math.abs(endShare(baseline.sample, id) - endShare(candidate.sample, id))))
        .limit(MAX_END_EVENTS)
        .toList();
  }

  private static double endShare(VersionSample sample, String id) {
    return (double) sample.side().endEvents().getOrDefault(id, 0L) / sample.instances();
  }

  /// The upper ends of the histogram's bins at these percentiles; none if no instance completed.
  private static List<Long> limitsMs(Version version, int... percents) {
    var limits = new TreeSet<Long>();
    if (version.sample.side().figures().duration() == null) return List.of();
    for (int percent : percents) {
      long binMs = version.sample.sums().percentile(percent);
      limits.add(binMs + binMs * Bins.OfDuration.WIDTH_PER_MILLE / 1_000);
    }
    return List.copyOf(limits);
  }

  private static long tolerated(long durationMs) {
    return (long) Math.ceil(durationMs * DURATION_TOLERANCE);
  }

  /// Counts only instances that are older than both limits. A running one among them has exceeded
  /// its limit, however it ends.
  private Pending durations(long baselineLimitMs, long candidateLimitMs) {
    // The leaders' clocks may be ahead of this one.
    long latestMs = Math.max(nowMs, bins.lastMs());
    int oldEnough = bins.startedBy(latestMs - Math.max(baselineLimitMs, candidateLimitMs) - 1);
    return new Pending(
        slowerThan(baseline, baselineLimitMs, oldEnough),
        slowerThan(candidate, candidateLimitMs, oldEnough));
  }

  private Supplier<Share> slowerThan(Version version, long limitMs, int oldEnough) {
    var inTime =
        count(version, Condition.all(COMPLETED, DURATION.compare(Operator.LESS_OR_EQUAL, limitMs)));
    BinCounts judged = version.all.minus(version.canceled).first(oldEnough);
    return () -> new Share(judged, judged.minus(inTime.join()));
  }

  private static Condition reached(String elementId) {
    return new Condition.Related(
        Entity.ELEMENT_INSTANCE,
        ElementInstanceFields.PROCESS_INSTANCE_KEY,
        PROCESS_INSTANCE_KEY,
        ElementInstanceFields.ELEMENT_ID.equalTo(elementId));
  }

  private static Condition.Related ownIncident(Condition incident) {
    return new Condition.Related(
        Entity.INCIDENT, IncidentFields.PROCESS_INSTANCE_KEY, PROCESS_INSTANCE_KEY, incident);
  }

  /// The result is complete once [#searches] has completed normally.
  private CompletableFuture<BinCounts> count(Version version, Condition condition) {
    var counts = new CompletableFuture<BinCounts>();
    search(version, condition, List.of(), groups -> counts.complete(BinCounts.of(bins, groups)));
    return counts;
  }

  private void search(
      Version version, Condition condition, List<Field> by, Consumer<List<Tally.Group>> take) {
    Condition wanted = Condition.all(version.sample.condition(), bins.condition(), condition);
    Tally tally = Tally.histogram(Entity.PROCESS_INSTANCE, wanted, by, bins.bins());
    searches = searches.thenCompose(_ -> queries.count(scope, tally)).thenAccept(take);
  }
}
