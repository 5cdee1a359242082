package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Retention of the history, also through a restore.
@Tag("slow")
@Tag("history")
@Timeout(240)
class KeptHistoryIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static final List<String> ENTITIES =
      List.of("process-instances", "element-instances", "variables", "jobs");

  @TempDir Path directory;

  private SkepProcess withStore(SkepProcess skep) {
    return skep.with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
        .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", directory.resolve("backups"));
  }

  private static String search(SkepProcess skep, String entity) throws Exception {
    var uri = URI.create("http://127.0.0.1:%d/v2/%s/search".formatted(skep.ports.rest(), entity));
    HttpResponse<String> answer =
        HTTP.send(
            HttpRequest.newBuilder(uri)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertEquals(200, answer.statusCode(), answer::body);
    return answer.body();
  }

  private static List<String> everything(SkepProcess skep) throws Exception {
    var answers = new ArrayList<String>();
    for (String entity : ENTITIES) answers.add(search(skep, entity));
    return answers;
  }

  private static long ended(ZeebeClient client, String variables) {
    long key = Models.create(client, "order", variables);
    client.newCancelInstanceCommand(key).send().join();
    return key;
  }

  @Test
  void shouldRestoreItAsOfTheMarkAndUseNoKeyTwice() throws Exception {
    // given
    List<String> before;
    long lastKey;
    try (var skep =
            withStore(SkepProcess.broker(directory.resolve("lost")))
                .with("SKEP_BROKER_DATA_LOGBETWEENSNAPSHOTS", "1MB")
                .start();
        var client = skep.client()) {
      Models.deploy(client, Models.oneTask("order", "pay"));
      Models.create(client, "order", "{\"amount\":20}");
      for (int i = 0; i < 3; i++) ended(client, "{\"text\":\"%s\"}".formatted("x".repeat(500_000)));
      Await.within(Duration.ofMinutes(4))
          .every(50)
          .until(() -> skep.log().contains("wrote a checkpoint"), skep::log);
      ended(client, "{}");
      before = everything(skep);
      assertEquals(202, skep.post("/actuator/backups", "{\"backupId\":7}").statusCode());
      lastKey = ended(client, "{}");
      Await.within(Duration.ofMinutes(4))
          .every(50)
          .until(() -> skep.log().contains("Partition 1 was saved to backup 7"), skep::log);
    }

    for (String name : List.of("first", "second")) {
      // when
      Path home = directory.resolve(name);
      var restore =
          withStore(SkepProcess.of(home, "restore", "--backup", "7", "--to", home + "/data"))
              .launch();
      assertEquals(0, restore.exitCode(), restore::log);

      // then
      try (var skep = SkepProcess.broker(home).start();
          var client = skep.client()) {
        assertEquals(before, everything(skep));
        long key = ended(client, "{}");
        assertTrue(key > lastKey + 1_000, key + " follows " + lastKey);
        assertTrue(search(skep, "process-instances").contains(Long.toString(key)));
        lastKey = key;
      }
    }
  }

  @Test
  void shouldForgetInTimeWhileNothingHappens() throws Exception {
    try (var skep =
            SkepProcess.broker(directory).with("SKEP_BROKER_HISTORY_KEEPFOR", "2s").start();
        var client = skep.client()) {
      // given
      Models.deploy(client, Models.oneTask("order", "pay"));
      long running = Models.create(client, "order");

      // when
      String ended = Long.toString(ended(client, "{}"));

      // then
      Await.within(Duration.ofMinutes(4))
          .every(100)
          .until(
              "the instance to expire", () -> !search(skep, "process-instances").contains(ended));
      assertTrue(search(skep, "process-instances").contains(Long.toString(running)));
    }
  }
}
