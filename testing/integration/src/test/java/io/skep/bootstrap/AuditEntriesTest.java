package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.api.Json;
import io.skep.bootstrap.permission.AuditTrail;
import io.skep.bootstrap.permission.Client;
import io.skep.bootstrap.permission.Groups;
import io.skep.bootstrap.permission.Provider;
import io.skep.bootstrap.permission.Row;
import io.skep.bootstrap.permission.Things;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Observes the audit entries of the calls in `permission/calls.txt` that fail in
/// [PermissionTableTest], because they need a backup store, an unfinished batch operation, or the
/// caller's own note.
@Tag("slow")
@Tag("access")
class AuditEntriesTest {
  private static final Await PATIENTLY = Await.within(Client.PATIENCE).every(50);
  private static final String BACKUPS = "/v2/backups/runtime";

  private static Provider provider;
  private static InJvmCluster cluster;
  private static Client client;
  private static Things things;
  private static AuditTrail trail;
  private static String ada;
  private static int backupId;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    provider = new Provider();
    Map<String, String> settings = provider.brokerSettings(directory);
    settings.put("camunda.data.primary-storage.backup.store", "FILESYSTEM");
    settings.put(
        "camunda.data.primary-storage.backup.filesystem.base-path",
        directory.resolve("store").toString());
    cluster = new InJvmCluster(ClusterSpec.in(directory).with(settings)).start();
    client = new Client(cluster.restPort(0), cluster.embedded().gatewayPort(), () -> {});
    things = new Things(client, provider);
    Groups.createWithAllBut(things, "operators", MaskedVariables.REVEAL);
    ada = provider.tokenOf("ada", List.of("operators"));
    trail = new AuditTrail(client, provider.tokenOf("root", List.of()), "ada");
  }

  @AfterAll
  static void stop() {
    if (client != null) client.close();
    if (cluster != null) cluster.close();
    if (provider != null) provider.close();
  }

  /// The callers here have tokens, so [OwnPasswordTest] observes the change of a password.
  static Stream<Row> rows() {
    return Row.all().stream()
        .filter(row -> row.failsInTable() && !row.call().endsWith("/password"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void shouldWriteTheEntryThatTheTableLists(Row row) throws IOException {
    // given
    String call = row.call();
    if (call.contains("{newNote}")) call = call.replace("{newNote}", ownNote());
    if (call.contains("{batch}")) call = call.replace("{batch}", suspendedBatch());
    if (call.contains("{backup}")) call = call.replace("{backup}", completedBackup());
    boolean takesBackup = call.endsWith(BACKUPS);
    String body = takesBackup ? nextBackup() : row.body();
    var _ = trail.takeNew();

    // when
    send(call, body);

    // then
    assertEquals(row.listedEntry(), trail.takeNew());
    if (takesBackup) awaitBackup();
  }

  private static String send(String call, String body) {
    Client.Answer answer = client.send(ada, things.fill(call), things.fill(body), Client.PATIENCE);
    assertEquals(2, answer.status() / 100, () -> call + ": " + answer);
    return answer.text();
  }

  private static String ownNote() throws IOException {
    String created = send("POST /v2/tasks/{task}/notes", "{\"text\":\"Mine\"}");
    return Json.MAPPER.readTree(created).get("noteKey").asText();
  }

  /// A batch that ends before the suspension reaches it is replaced by another one.
  private static String suspendedBatch() {
    List<BatchItem> missingInstances =
        LongStream.rangeClosed(1, 5_000).mapToObj(key -> new BatchItem(key, key)).toList();
    var create = new CreateBatch(1, 0, BatchWork.canceling(""), missingInstances);
    Answer suspended =
        PATIENTLY.value(
            () -> ask(new ChangeBatch(1, keyOf(ask(create)), BatchStatus.SUSPENDED)),
            Answer.Done.class::isInstance,
            last -> "Expected to suspend a batch, but got " + last);
    return Long.toString(keyOf(suspended));
  }

  private static Answer ask(Command command) {
    Reply reply = cluster.component(0).gateway().ask(command, Client.PATIENCE.toMillis()).join();
    return assertInstanceOf(Reply.Answered.class, reply).answer();
  }

  private static long keyOf(Answer answer) {
    return assertInstanceOf(Answer.Done.class, answer).key();
  }

  private static String nextBackup() {
    backupId++;
    return "{\"backupId\":%d}".formatted(backupId);
  }

  private static String completedBackup() {
    send("POST " + BACKUPS, nextBackup());
    awaitBackup();
    return Integer.toString(backupId);
  }

  private static void awaitBackup() {
    PATIENTLY.until(
        "backup " + backupId,
        () -> {
          Client.Answer answer =
              client.send(ada, "GET " + BACKUPS + "/" + backupId, "", Client.PATIENCE);
          return answer.status() == 200
              && Json.MAPPER.readTree(answer.text()).get("state").asText().equals("COMPLETED");
        });
  }
}
