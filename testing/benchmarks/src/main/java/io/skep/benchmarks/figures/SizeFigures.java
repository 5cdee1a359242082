package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How the times of a start, searches, backups and a new follower grow with the data. They are
/// measured on one partition: empty, at a tenth of a size, and at that size.
final class SizeFigures {
  private static final int SEARCH_WARM_UP = 20;
  private static final int SEARCH_RUNS = 11;
  private static final String CLUSTER = "zeebe.broker.cluster.";
  private static final String INSTANCES = "/v2/process-instances/search";
  private static final String KEEP_ALL = "skep.broker.history.keepSize=1000GB";

  private final Plan plan;
  private final Broker broker;
  private final Filler filler;
  private final Map<String, List<Object>> rows = new LinkedHashMap<>();
  private int backupId;
  private int followerId;

  private SizeFigures(Plan plan, Broker broker) {
    this.plan = plan;
    this.broker = broker;
    filler = new Filler(plan, broker);
  }

  static void measure(Plan plan, Size size) throws IOException, InterruptedException {
    try (var broker = new Broker(plan, KEEP_ALL).withBackups("backups")) {
      broker.start();
      var figures = new SizeFigures(plan, broker);
      try {
        for (Size step : List.of(new Size(1, 1, 1), size.tenth(), size)) figures.measureAt(step);
      } finally {
        // Filling takes long, so a failure must not discard what was measured before it.
        Table.header("", "Small", "A tenth", "Full size");
        figures.rows.values().forEach(row -> Table.row(row.toArray()));
      }
    }
  }

  private void measureAt(Size size) throws IOException, InterruptedException {
    filler.fillTo(size);
    add("Waiting instances", (double) filler.size().waiting());
    add("Ended instances", (double) filler.size().ended());
    add("Definitions", (double) filler.size().definitions());
    starts();
    searches();
    backup("first");
    filler.addSome();
    backup("next");
    follower();
  }

  private void starts() throws IOException, InterruptedException {
    broker.kill();
    add("Ready after `kill -9` under load (s)", broker.start());
    var clean = new Samples();
    for (int round = 0; round < plan.rounds(); round++) {
      broker.await(9600, "/actuator/partitions", "READY");
      broker.awaitHistory();
      broker.stop();
      clean.add(broker.start());
    }
    add("Ready after a clean stop (s)", clean.median());
    broker.await(9600, "/actuator/partitions", "READY");
  }

  private void searches() throws IOException, InterruptedException {
    String byId = "{\"filter\":{\"processDefinitionId\":\"" + Filler.WAITING_PROCESS + "\"}}";
    String definition = broker.post("/v2/process-definitions/search", byId);
    String key = definition.replaceFirst("(?s).*?\"processDefinitionKey\":\"([0-9]+)\".*", "$1");
    String newest = "{\"sort\":[{\"field\":\"startDate\",\"order\":\"DESC\"}]}";
    String oldest = "{\"filter\":{\"state\":\"COMPLETED\"},\"sort\":[{\"field\":\"endDate\"}]}";
    String unknown = "{\"filter\":{\"businessId\":{\"$like\":\"*unknown*\"}}}";
    String always =
        "{\"filter\":{\"from\":\"2020-01-01T00:00:00Z\",\"to\":\"2100-01-01T00:00:00Z\"}}";
    String elements = "/v2/process-definitions/" + key + "/statistics/element-instances";
    search("The newest 100 instances", () -> broker.post(INSTANCES, newest));
    search("The oldest 100 completed instances", () -> broker.post(INSTANCES, oldest));
    search("A filter without an index", () -> broker.post(INSTANCES, unknown));
    search("A definition by ID", () -> broker.post("/v2/process-definitions/search", byId));
    search("Job statistics by type", () -> broker.post("/v2/jobs/statistics/by-types", always));
    search("`/v2/workers`", () -> broker.get(8080, "/v2/workers"));
    search("Element statistics of a process", () -> broker.post(elements, "{}"));
  }

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private void search(String name, Step call) throws IOException, InterruptedException {
    double warmUp = 0;
    for (int i = 0; i < SEARCH_WARM_UP && warmUp < plan.seconds(); i++) warmUp += seconds(call);
    var times = new Samples();
    for (int i = 0; i < SEARCH_RUNS; i++) times.add(1e3 * seconds(call));
    add(name + " (ms)", times.median());
  }

  private void backup(String which) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    long bytes = broker.backUp(++backupId);
    add("The " + which + " backup (s)", (System.nanoTime() - begin) / 1e9);
    add("New data in the " + which + " backup (MB)", bytes / 1e6);
  }

  private void follower() throws IOException, InterruptedException {
    String id = String.valueOf(++followerId);
    try (var follower =
        new Broker(
            plan,
            KEEP_ALL,
            CLUSTER + "nodeId=" + id,
            CLUSTER + "clusterSize=" + (followerId + 1),
            CLUSTER + "initialContactPoints=" + broker.address(26502))) {
      follower.start();
      Step join =
          () -> {
            broker.cli("cluster", "scale", "--add", id, "--replicas", "2");
            // An empty history is also ready, until the replica has loaded the snapshot.
            follower.await(9600, "/actuator/partitions", "\"READY\",\"position\":[1-9]");
          };
      add("A new follower, with its history (s)", seconds(join));
      broker.cli("cluster", "scale", "--remove", id, "--replicas", "1");
    }
  }

  private static double seconds(Step step) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    step.run();
    return (System.nanoTime() - begin) / 1e9;
  }

  private void add(String name, double value) {
    rows.computeIfAbsent(name, _ -> new ArrayList<>(List.of(name))).add(Samples.rounded(value));
    System.err.println(name + ": " + Samples.rounded(value));
  }
}
