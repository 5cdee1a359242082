package io.skep.adapter.http;

import io.skep.adapter.http.MonitoringSettings.Property;
import io.skep.adapter.http.meter.BackupMeters;
import io.skep.adapter.http.meter.ClockMeters;
import io.skep.adapter.http.meter.DocumentMeters;
import io.skep.adapter.http.meter.ErasureMeters;
import io.skep.adapter.http.meter.GatewayMeters;
import io.skep.adapter.http.meter.HistoryMeters;
import io.skep.adapter.http.meter.LateWorkMeters;
import io.skep.adapter.http.meter.NotificationMeters;
import io.skep.adapter.http.meter.PartitionMeters;
import io.skep.adapter.http.meter.ProcessMeters;
import io.skep.adapter.http.meter.SpanMeters;
import io.skep.adapter.http.meter.StatusMeters;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.port.in.Access;
import io.skep.port.in.ClockReport;
import io.skep.port.in.LoadReport;
import io.skep.port.in.LoadReport.PartitionLoad;
import io.skep.port.in.LoadReport.Stall;
import io.skep.port.in.LoadReport.Usage;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.port.in.admin.ClusterPlan;
import io.skep.port.in.admin.ClusterRecovery;
import io.skep.port.in.admin.PartitionTimes;
import io.skep.port.in.admin.SafeModeExit;
import io.skep.port.in.query.HistoryMoves.MoveReport;
import io.skep.port.in.query.RetentionShortfalls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// A monitoring server on a free port, over a status that a test sets.
final class MonitoringFixture implements AutoCloseable {
  /// Locked by tests that start other programs, and by those that must not meet one.
  static final String PROGRAMS = "programs";

  final FakeStatus status = new FakeStatus();
  final PartitionMeters partitions;
  final GatewayMeters gateway;
  final MonitoringServer server;
  final FakePlan plan = new FakePlan();
  final FakeClock clock = new FakeClock();
  final FakePurge purge = new FakePurge();
  final FakeExporting exporting = new FakeExporting();
  final FakeNotifications notifications = new FakeNotifications();
  volatile long shortfallMs;
  volatile List<RetentionShortfalls.LargeInstances> large = List.of();
  List<MoveReport> moves = List.of(new MoveReport(1, 0, ""));
  PartitionTimes times = _ -> CompletableFuture.completedStage(List.of());
  SafeModeExit safeMode = () -> CompletableFuture.completedStage(null);
  Topology topology = Topology.unknown();
  ClusterRecovery recovery =
      (_, _) ->
          CompletableFuture.failedStage(
              new ClusterChanges.ChangeException(ClusterChanges.Refusal.INVALID, "only removals"));
  final FakeBackups backups = new FakeBackups();
  final FakeSchedule scheduled = new FakeSchedule();
  private final HttpClient client = HttpClient.newHttpClient();

  MonitoringFixture() {
    this(Duration.ofSeconds(60), Duration.ofSeconds(10));
  }

  MonitoringFixture(Duration idle, Duration request) {
    this(idle, request, Map.of());
  }

  MonitoringFixture(Duration idle, Duration request, Map<String, Credentials> certificates) {
    this(idle, request, certificates, Exposure.ALL);
  }

  MonitoringFixture(Exposure exposure) {
    this(Duration.ofSeconds(60), Duration.ofSeconds(10), Map.of(), exposure);
  }

  private MonitoringFixture(
      Duration idle, Duration request, Map<String, Credentials> certificates, Exposure exposure) {
    var settings =
        new MonitoringSettings(
            "127.0.0.1",
            0,
            "zeebe.broker.network.monitoringApi.port",
            "1.2.3",
            List.of(new Property("zeebe.broker.cluster.nodeId", "0", "default")),
            certificates,
            null,
            true,
            "/base",
            null,
            exposure);
    var registry = HttpModule.registry();
    var process = new ProcessMeters(registry);
    partitions = new PartitionMeters(registry);
    gateway = new GatewayMeters(registry);
    var endpoints =
        new Endpoints(
            new StatusPages(status, settings),
            new DiagnosticPages(Optional::empty),
            new MetricsPage(
                registry,
                process,
                new StatusMeters(registry, status, () -> topology, Access.OPEN, settings),
                new DocumentMeters(registry, status),
                new BackupMeters(registry, Optional.of(backups), Optional.of(scheduled))),
            new ClusterPages(
                Optional.of(plan),
                plan,
                Optional.of((asked, isDryRun) -> recovery.recover(asked, isDryRun)),
                Optional.of(purge)),
            new TestPages(Optional.of(clock), Optional.of(purge)),
            new ExporterPages(Optional.of(exporting)),
            new BackupPages(Optional.of(backups), Optional.of(scheduled)),
            new HistoryMeters(
                registry, Optional.of(() -> moves), Optional.of(new Shortfalls()), status),
            new ErasureMeters(registry, status),
            new SpanMeters(registry, Optional.empty()),
            new LateWorkMeters(registry, status, notifications),
            new NotificationMeters(registry, Optional.of(notifications)),
            new TimePages(Optional.of(partitionId -> times.reset(partitionId))),
            new SafeModePage(Optional.of(() -> safeMode.end())),
            new ClockMeters(registry, status),
            settings);
    server = new MonitoringServer(settings, endpoints, process, Access.OPEN);
    server.start(idle, request);
  }

  HttpResponse<String> send(String method, String path) throws Exception {
    return send(method, path, "");
  }

  HttpResponse<String> send(String method, String path, String body) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  HttpResponse<String> read(String path) throws Exception {
    return send("GET", path);
  }

  Socket connect() throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
    socket.setSoTimeout(60_000);
    return socket;
  }

  /// Sends text and returns all that comes back until the server closes.
  String converse(String text) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      return drain(socket);
    }
  }

  static String drain(Socket socket) throws IOException {
    var all = new ByteArrayOutputStream();
    socket.getInputStream().transferTo(all);
    return all.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    server.stop();
    client.close();
  }

  /// Says what it was told to say. Three brokers with three partitions.
  static final class FakePlan implements ClusterPlan, ClusterChanges {
    ClusterLayout layout = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 3, 2));
    String waitingFor = "";
    int rebalanced;
    volatile boolean isLoaded = true;

    @Override
    public boolean isLayoutLoaded() {
      return isLoaded;
    }

    @Override
    public LayoutRead layout() {
      return new LayoutRead(layout, waitingFor, true);
    }

    @Override
    public CompletionStage<LayoutRead> read() {
      return CompletableFuture.completedStage(layout());
    }

    @Override
    public CompletionStage<ClusterLayout> begin(LayoutRequest request, boolean isDryRun) {
      ChangePlan.Planned planned = ChangePlan.of(layout, request, List.of());
      ClusterLayout begun = layout.withZones(planned.zones()).begin(planned.steps(), 0);
      if (!isDryRun) layout = begun;
      return CompletableFuture.completedStage(begun);
    }

    @Override
    public CompletionStage<ClusterLayout> cancel(long changeId) {
      layout = layout.cancel(0);
      return CompletableFuture.completedStage(layout);
    }

    @Override
    public void rebalance() {
      rebalanced++;
    }
  }

  static final class FakeStatus implements NodeStatus {
    Report startup = new Report(List.of(new Check("brokerStartup", true, "")));
    Report readiness = new Report(List.of(new Check("brokerReady", true, "")));
    Report health = new Report(List.of(new Check("brokerStatus", true, "")));
    Report liveness = new Report(List.of(new Check("brokerLive", true, "")));
    List<PartitionReport> partitions = List.of();
    List<DiskReport> disks = List.of();
    Report serving = readiness;
    int brokenLinks;
    List<OutboxReport> outboxes = List.of(new OutboxReport(1, 0, 0, 0));
    ClockReport clock = new ClockReport(0, "", Map.of(1, 0L));
    LoadReport load = LoadReport.NONE;
    Map<Integer, List<Usage>> usage = Map.of();

    /// Gives every meter of processes and their load a series.
    void overload() {
      var order = new ProcessName("", "order");
      var partition = new PartitionLoad(1, true, Map.of(order, 1_500L), new Stall(12_000, order));
      load = new LoadReport(3, "full", List.of(partition));
      usage = Map.of(1, List.of(new Usage(order, 1, 1, 1, 1)));
    }

    @Override
    public LoadReport load() {
      return load;
    }

    @Override
    public Map<Integer, List<Usage>> processUsage() {
      return usage;
    }

    @Override
    public ClockReport clock() {
      return clock;
    }

    @Override
    public Report startup() {
      return startup;
    }

    @Override
    public Report readiness() {
      return readiness;
    }

    @Override
    public Report serving() {
      return serving;
    }

    @Override
    public int brokenLinks() {
      return brokenLinks;
    }

    @Override
    public List<OutboxReport> outboxes() {
      return outboxes;
    }

    @Override
    public Report health() {
      return health;
    }

    @Override
    public Report liveness() {
      return liveness;
    }

    @Override
    public List<PartitionReport> partitions() {
      return partitions;
    }

    @Override
    public List<DiskReport> disks() {
      return disks;
    }
  }

  private final class Shortfalls implements RetentionShortfalls {
    @Override
    public long shortfallMs(int partitionId) {
      return shortfallMs;
    }

    @Override
    public List<LargeInstances> largeInstances(int partitionId) {
      return large;
    }
  }
}
