package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.skep.adapter.export.host.ExporterSettings;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.engine.kernel.outbox.OutboxEvent.MessageReceived;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.Address;
import io.skep.domain.engine.process.message.MessageCommand.OpenSubscription;
import io.skep.domain.engine.process.message.Waiting;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class JsonLinesTest {
  @TempDir Path directory;

  private LedPartitions partitions(Path file) {
    return new LedPartitions(directory.resolve("data"), ExporterSettings.jsonLines(file))
        .start()
        .lead();
  }

  private List<String> linesOf(Object... contents) {
    Path file = directory.resolve("new/records.jsonl");
    try (var partitions = partitions(file)) {
      for (Object content : contents) {
        if (content instanceof Record record) partitions.bring(record);
        else partitions.bring(content);
      }
      Patience.await("records", () -> lines(file).size() >= contents.length);
    }
    return lines(file);
  }

  private static List<String> lines(Path file) {
    try {
      String text = Files.exists(file) ? Files.readString(file) : "";
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldWriteRecordsAsJsonLines() {
    // when
    String line = linesOf(variable("say \"hi\"", "{\"a\":[1,null]}")).getFirst();

    // then
    assertTrue(
        line.startsWith(
            "{\"partitionId\":1,\"position\":1,\"sourceRecordPosition\":-1,\"key\":41,\"timestamp\":1000,"
                + "\"recordType\":\"EVENT\",\"valueType\":\"VARIABLE\",\"intent\":\"CREATED\","
                + "\"rejectionType\":\"NULL_VAL\",\"rejectionReason\":\"\",\"value\":{"
                + "\"name\":\"say \\\"hi\\\"\",\"value\":\"{\\\"a\\\":[1,null]}\",\"scopeKey\":42,"
                + "\"processInstanceKey\":40"),
        line);
    JsonObject.parse(line.getBytes(UTF_8));
  }

  @Test
  void shouldTellRejections() {
    // given
    var rejection = new Rejection(Rejection.Reason.NOT_FOUND, "no such job");

    // when
    String line =
        linesOf(
                new Record(
                    3,
                    -1,
                    -1,
                    5,
                    new CompleteJob(9, JsonObject.empty()),
                    rejection,
                    RecordOrigin.NONE))
            .getFirst();

    // then
    assertTrue(
        line.contains(
            "\"recordType\":\"COMMAND_REJECTION\",\"valueType\":\"JOB\",\"intent\":\"COMPLETE\""),
        line);
    assertTrue(
        line.contains("\"rejectionType\":\"NOT_FOUND\",\"rejectionReason\":\"no such job\""), line);
  }

  @Test
  void shouldTellWhoAskedForACommand() {
    // given
    var origin = new RecordOrigin(7, "Ada \"of\" Löwen");

    // when
    List<String> lines =
        linesOf(
            new Record(1, -1, -1, 5, new CancelProcessInstance(9), null, origin),
            new Record(2, -1, -1, 5, new CancelProcessInstance(9), null, RecordOrigin.NONE));

    // then
    assertTrue(
        lines
            .getFirst()
            .contains(
                "\"authorizations\":{\"authorized_username\":\"Ada \\\"of\\\" Löwen\"},\"operationReference\":7"),
        lines.getFirst());
    assertTrue(
        lines.getLast().contains("\"authorizations\":{},\"operationReference\":-1"),
        lines.getLast());
  }

  @Test
  void shouldTellTheBatchOperationOfAnItem() {
    // given
    var origin = new RecordOrigin(0, "ada", 77);

    // when
    String line =
        linesOf(new Record(1, -1, -1, 5, new CancelProcessInstance(9), null, origin)).getFirst();

    // then
    assertTrue(
        line.endsWith("\"ada\"},\"operationReference\":-1,\"batchOperationReference\":77}"), line);
  }

  @Test
  void shouldTellWhatCommandsHoldInTheWordsOfTheProtocol() {
    // given
    var waiting = new Waiting(1, 2, 3, "order", new Address("t", "paid", "17"), true, "");
    var activate = new ActivateJobs("mail", "w", 500, 9, List.of("a", "b"), List.of(), 7);

    // when
    List<String> lines = linesOf(activate, new OpenSubscription(waiting));

    // then
    assertTrue(
        lines
            .getFirst()
            .contains(
                "\"value\":{\"type\":\"mail\",\"worker\":\"w\",\"timeout\":500,\"maxJobsToActivate\":9,"
                    + "\"fetchVariables\":[\"a\",\"b\"],\"tenantIds\":[],\"maxBytes\":7"),
        lines.getFirst());
    assertTrue(
        lines
            .getLast()
            .contains(
                "\"value\":{\"subscriptionKey\":1,\"processInstanceKey\":2,\"elementInstanceKey\":3,"
                    + "\"bpmnProcessId\":\"order\",\"tenantId\":\"t\",\"messageName\":\"paid\","
                    + "\"correlationKey\":\"17\",\"interrupting\":true"),
        lines.getLast());
  }

  @Test
  void shouldLeaveOutNothingButWhatHasNoNameOutside() {
    // given
    Path file = directory.resolve("records.jsonl");
    var broken = new VariableCreated(41, 42, 40, null, 0);

    // when
    try (var partitions = partitions(file)) {
      partitions.bring(
          variable("a", "1"), broken, new MessageReceived(-1, 2, 1), variable("a", "1"));
      Patience.await("three lines", () -> lines(file).size() == 3);
      assertEquals(1, partitions.meters.get("skep_records_replaced").functionCounter().count());
    }

    // then
    String replaced = lines(file).get(1);
    for (String part :
        List.of(
            "\"position\":2,",
            "\"key\":41,",
            "\"valueType\":\"ERROR\",\"intent\":\"CREATED\"",
            "a record of VariableCreated",
            "\"errorEventPosition\":2")) assertTrue(replaced.contains(part), replaced);
    JsonObject.parse(replaced.getBytes(UTF_8));
    assertTrue(lines(file).getLast().contains("\"position\":4,"), lines(file).getLast());
  }

  @Test
  void shouldBeginANewLineBehindOneThatACrashHasCut() throws IOException {
    // given
    Path file = Files.writeString(directory.resolve("records.jsonl"), "{\"partitionId\":1,\"posi");

    // when
    try (var partitions = partitions(file)) {
      partitions.bring(variable("a", "1"));
      Patience.await("the record", () -> String.join("", lines(file)).contains("VARIABLE"));
    }

    // then
    assertEquals(2, lines(file).size());
    JsonObject.parse(lines(file).getLast().getBytes(UTF_8));
  }

  @Test
  @Tag("slow")
  void shouldLoseNothingThoughTheDiskIsSlow() {
    // given: nobody takes anything yet
    Path file = directory.resolve("records.jsonl");
    var partitions =
        new LedPartitions(directory.resolve("data"), ExporterSettings.jsonLines(file)).start();
    for (int i = 0; i < 30_000; i++) partitions.bring(variable("a", "1"));

    // when
    partitions.lead();

    // then
    Patience.await("all lines", () -> lines(file).size() == 30_000);
    partitions.close();
  }

  @Test
  void shouldStopThoughTheDiskHangs() throws Exception {
    // given: a pipe that is full, as nobody reads
    Path pipe = directory.resolve("pipe");
    assumeTrue(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() == 0);
    try (var reader = FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      var partitions = partitions(pipe);

      // when
      for (int i = 0; i < 1_000; i++) partitions.bring(variable("a", "1"));

      // then
      partitions.close();
      assertTrue(reader.isOpen());
    }
  }

  @Test
  void shouldKeepRecordsFromOtherUsers() throws Exception {
    // given
    assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("posix"));

    // when
    linesOf(variable("a", "1"));

    // then
    Path file = directory.resolve("new/records.jsonl");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    try (var files = Files.walk(directory.resolve("data/1"))) {
      for (Path each : files.filter(Files::isRegularFile).toList())
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(each)));
    }
  }

  @Test
  void shouldNameTheFileThatCannotBeOpened() {
    // when
    var problem = assertThrows(IllegalStateException.class, () -> partitions(directory));

    // then
    assertTrue(problem.getMessage().contains("skep.broker.recordLog.file"), problem.getMessage());
    assertTrue(problem.getMessage().contains(directory.toString()), problem.getMessage());
  }

  private static VariableCreated variable(String name, String value) {
    var document = JsonObject.of(List.of(name), List.of(value.getBytes(UTF_8)));
    return new VariableCreated(41, 42, 40, document, 0);
  }
}
