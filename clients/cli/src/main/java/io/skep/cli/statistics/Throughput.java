package io.skep.cli.statistics;

import io.skep.api.model.ThroughputBucket;
import io.skep.cli.argument.TimeFilter;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "throughput",
    description = "Shows the number of started and finished instances and of incidents over time.")
public final class Throughput implements Runnable {

  /// What a terminal shows without scrolling.
  private static final int USUAL_ROWS = 31;

  private static final List<String> CSV_COLUMNS =
      List.of("from", "started", "completed", "canceled", "incidents", "isIncomplete");

  @Parameters(arity = "0..1", paramLabel = "PROCESS", description = "Filter by process ID")
  private @Nullable String process;

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      description = "Interval per row, such as 15m (default: an interval that gives about 30 rows)")
  private @Nullable String every;

  @Mixin private TimeFilter filter;
  @Mixin private CsvOutput csv;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean isCsv = csv.isWanted(output);
    TimeFilter.Period period = filter.period();
    long bucketMs = every == null ? roundMs(period) : TimeSpans.parse("--every", every);
    if (!filter.hasStart())
      period = new TimeFilter.Period(period.fromMs() / bucketMs * bucketMs, period.toMs());
    var request = filter.request(server, process, period).put("bucketMs", bucketMs);
    var answer =
        new io.skep.api.model.Throughput(
            server.post("/process-definitions/statistics/throughput", request));
    if (output.tookJson(answer)) return;
    if (isCsv) {
      List<List<Object>> rows = answer.buckets().stream().map(Throughput::cells).toList();
      csv.print(CSV_COLUMNS, rows, Coverage.of(answer), output);
      return;
    }
    output.table(table(answer.buckets()));
    Coverage.of(answer).print(period.fromMs(), output);
  }

  private static long roundMs(TimeFilter.Period period) {
    long leastMs = Math.ceilDiv(period.toMs() - period.fromMs(), USUAL_ROWS);
    long dayMs = TimeSpans.parse("", "1d");
    return Stream.of("1s", "10s", "1m", "5m", "15m", "1h", "3h")
        .map(span -> TimeSpans.parse("", span))
        .filter(ms -> ms >= leastMs)
        .findFirst()
        .orElse(Math.ceilDiv(leastMs, dayMs) * dayMs);
  }

  private static List<Object> cells(ThroughputBucket bucket) {
    return List.of(
        Instant.parse(bucket.from()),
        bucket.started(),
        bucket.completed(),
        bucket.canceled(),
        bucket.incidents(),
        bucket.isIncomplete());
  }

  private static Table table(List<ThroughputBucket> buckets) {
    var table = new Table("FROM (UTC)", "STARTED", "COMPLETED", "CANCELED", "INCIDENTS");
    for (var each : buckets)
      table.row(
          Output.time(each.from()),
          each.started(),
          each.completed(),
          each.canceled(),
          each.incidents());
    table.row(
        "all",
        buckets.stream().mapToLong(ThroughputBucket::started).sum(),
        buckets.stream().mapToLong(ThroughputBucket::completed).sum(),
        buckets.stream().mapToLong(ThroughputBucket::canceled).sum(),
        buckets.stream().mapToLong(ThroughputBucket::incidents).sum());
    table.optionalColumn(
        "NOTE",
        Stream.concat(
                buckets.stream().map(ThroughputBucket::isIncomplete),
                Stream.of(buckets.stream().anyMatch(ThroughputBucket::isIncomplete)))
            .map(isIncomplete -> isIncomplete ? "incomplete" : "")
            .toList());
    return table;
  }
}
