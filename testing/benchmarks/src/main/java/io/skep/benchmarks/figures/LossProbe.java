package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/// Creates instances one after the other, to find out later which of them a restore has lost.
final class LossProbe {
  private static final Pattern KEY = Pattern.compile("\"processInstanceKey\": ?\"?([0-9]+)");
  private static final int PARTITION_SHIFT = 51;

  private final Broker gateway;
  private final List<Acknowledged> acknowledged = new ArrayList<>();

  private record Acknowledged(long key, long nanos) {}

  LossProbe(Broker gateway) {
    this.gateway = gateway;
  }

  void run(int seconds) throws IOException, InterruptedException {
    long end = System.nanoTime() + seconds * 1_000_000_000L;
    while (System.nanoTime() - end < 0) {
      acknowledged.add(new Acknowledged(create(), System.nanoTime()));
      Thread.sleep(20);
    }
  }

  /// Waits until every partition has accepted a command.
  void awaitAllPartitions() throws InterruptedException {
    var partitions = new HashSet<Long>();
    while (partitions.size() < ThreeBrokers.PARTITIONS) {
      try {
        partitions.add(create() >> PARTITION_SHIFT);
      } catch (IOException _) {
        // The partition has no leader yet.
      }
      Thread.sleep(50);
    }
  }

  /// The seconds from the first instance that is missing until the last one that was acknowledged.
  double lostSeconds() throws IOException, InterruptedException {
    for (Acknowledged instance : acknowledged) {
      String query = "{\"filter\": {\"processInstanceKey\": \"%d\"}}".formatted(instance.key());
      if (!KEY.matcher(gateway.post("/v2/process-instances/search", query)).find())
        return (acknowledged.getLast().nanos() - instance.nanos()) / 1e9;
    }
    return 0;
  }

  private long create() throws IOException, InterruptedException {
    String request = "{\"processDefinitionId\": \"%s\"}".formatted(Filler.WAITING_PROCESS);
    String response = gateway.post("/v2/process-instances", request);
    var key = KEY.matcher(response);
    if (!key.find()) throw new IOException("Expected the key of an instance in " + response);
    return Long.parseLong(key.group(1));
  }
}
