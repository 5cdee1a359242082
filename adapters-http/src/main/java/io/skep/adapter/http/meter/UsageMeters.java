package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.port.in.LoadReport.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Meters of what processes take of the partitions that this broker leads. Each meter names the
/// [#LARGEST] processes of a partition by its own measure, and sums up the rest as `other`.
final class UsageMeters {
  static final int LARGEST = 10;

  private static final double HALF_LIFE_NANOS = 60e9;

  /// Without a tenant, so that it differs from a process with this ID.
  private static final Tags OTHER = Tags.of("tenant", "", "process", "other");

  private final MultiGauge elements;
  private final MultiGauge growth;
  private final Counters time;
  private final Counters bytes;
  private Map<Integer, Map<ProcessName, Sample>> samples = Map.of();
  private long sampledAtNanos;

  /// How a total has changed.
  ///
  /// @param added since the previous scrape
  /// @param recent the sum of all changes, of which half is forgotten each minute
  private record Change(double added, double recent) {
    static final Change NONE = new Change(0, 0);

    Change then(double more, double kept) {
      return new Change(more, recent * kept + more);
    }
  }

  private record Sample(Usage usage, Change elements, Change seconds, Change bytes) {}

  UsageMeters(MeterRegistry registry) {
    elements =
        MultiGauge.builder("skep_process_active_elements")
            .description("Active elements in the instances of the process")
            .register(registry);
    growth =
        MultiGauge.builder("skep_process_element_growth")
            .description(
                "Active elements that the process has recently added, less those that have ended. Half is forgotten each minute")
            .register(registry);
    time =
        new Counters(
            registry,
            "skep_process_engine_seconds",
            "The time that the engine has spent on the process");
    bytes =
        new Counters(
            registry,
            "skep_process_variable_bytes",
            "The size of the variables that the process has written, including masked ones");
  }

  /// To be called before a scrape.
  ///
  /// @param usages by partition ID
  synchronized void refresh(Map<Integer, List<Usage>> usages, long nowNanos) {
    double kept = Math.pow(0.5, (nowNanos - sampledAtNanos) / HALF_LIFE_NANOS);
    var next = new HashMap<Integer, Map<ProcessName, Sample>>();
    usages.forEach(
        (id, all) -> {
          var byProcess = new HashMap<ProcessName, Sample>();
          for (Usage usage : all)
            byProcess.put(usage.process(), sample(usage, samples.get(id), kept));
          next.put(id, byProcess);
        });
    samples = next;
    sampledAtNanos = nowNanos;
    set(elements, sample -> sample.usage().elements());
    set(growth, sample -> sample.elements().recent());
    time.add(largest(sample -> sample.seconds().recent(), sample -> sample.seconds().added()));
    bytes.add(largest(sample -> sample.bytes().recent(), sample -> sample.bytes().added()));
  }

  /// @param earlier `null` if this broker did not lead the partition at the previous scrape
  private static Sample sample(Usage now, @Nullable Map<ProcessName, Sample> earlier, double kept) {
    Sample last = earlier == null ? null : earlier.get(now.process());
    if (last == null) {
      // What a new leader finds is no growth.
      double size = (double) now.elements();
      double grown = earlier == null ? Math.min(now.growth(), size) : size;
      return new Sample(
          now,
          Change.NONE.then(grown, 0),
          Change.NONE.then(now.nanos() / 1e9, 0),
          Change.NONE.then((double) now.variableBytes(), 0));
    }
    Usage before = last.usage();
    return new Sample(
        now,
        last.elements().then((double) (now.elements() - before.elements()), kept),
        last.seconds().then(increase(before.nanos(), now.nanos()) / 1e9, kept),
        last.bytes().then(increase(before.variableBytes(), now.variableBytes()), kept));
  }

  /// A total begins at 0 with each leadership.
  private static double increase(long before, long now) {
    return now < before ? now : now - before;
  }

  private void set(MultiGauge gauge, ToDoubleFunction<Sample> value) {
    var rows = new ArrayList<Row<?>>();
    largest(value, value).forEach((tags, each) -> rows.add(Row.of(tags, each)));
    gauge.register(rows, true);
  }

  /// The values of the series that a meter should have now.
  private Map<Tags, Double> largest(ToDoubleFunction<Sample> rank, ToDoubleFunction<Sample> value) {
    var series = new HashMap<Tags, Double>();
    samples.forEach(
        (id, byProcess) -> {
          var all = new ArrayList<>(byProcess.values());
          all.sort(Comparator.comparingDouble(rank).reversed());
          double rest = 0;
          for (int i = 0; i < all.size(); i++) {
            Sample each = all.get(i);
            if (i < LARGEST && rank.applyAsDouble(each) > 0)
              series.put(tags(id, each.usage().process()), value.applyAsDouble(each));
            else rest += value.applyAsDouble(each);
          }
          series.put(OTHER.and("partition", Integer.toString(id)), rest);
        });
    return series;
  }

  /// @param process `null` for empty labels
  static Tags tags(int partitionId, @Nullable ProcessName process) {
    return Tags.of("partition", Integer.toString(partitionId))
        .and("tenant", process == null ? "" : process.tenantId())
        .and("process", process == null ? "" : BoundedMeters.printable(process.bpmnProcessId()));
  }

  /// Counters whose series come and go. They add up changes, so that `other` does not jump when a
  /// process joins or leaves it.
  private static final class Counters {
    private final MeterRegistry registry;
    private final String name;
    private final String description;
    private final Map<Tags, Counter> byTags = new HashMap<>();

    Counters(MeterRegistry registry, String name, String description) {
      this.registry = registry;
      this.name = name;
      this.description = description;
    }

    /// Increases these series, and removes all others.
    void add(Map<Tags, Double> increases) {
      byTags.forEach(
          (tags, counter) -> {
            if (!increases.containsKey(tags)) registry.remove(counter);
          });
      byTags.keySet().retainAll(increases.keySet());
      increases.forEach((tags, more) -> byTags.computeIfAbsent(tags, this::create).increment(more));
    }

    private Counter create(Tags tags) {
      return Counter.builder(name).description(description).tags(tags).register(registry);
    }
  }
}
