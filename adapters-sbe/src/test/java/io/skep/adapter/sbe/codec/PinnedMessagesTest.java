package io.skep.adapter.sbe.codec;

import static io.skep.adapter.sbe.codec.MadeUpMessages.describe;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.sbe.codec.Message.Origin;
import io.skep.domain.encoding.PinnedLines;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.port.out.LogCodec.Batch;
import io.skep.port.out.LogCodec.MalformedCommandException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Holds the bytes of one message of each kind, as logs and other members may have them. If a line
/// of the files has to change, old logs can no longer be read; see the rules in the schema. New
/// kinds get a new line, and so do kinds that have got more fields.
class PinnedMessagesTest {
  private static final String DIRECTORY = "/pinned-messages";
  private static final Map<String, String> PINNED =
      PinnedLines.read(PinnedMessagesTest.class, DIRECTORY);

  private final SbeLogCodec codec = new SbeLogCodec();
  private final MadeUpMessages counted = new MadeUpMessages(MadeUpValues.counted());

  static List<Class<?>> commandKinds() {
    return MadeUpMessages.commandKinds();
  }

  static List<Class<?>> answerKinds() {
    return MadeUpMessages.answerKinds();
  }

  @ParameterizedTest
  @MethodSource("commandKinds")
  void shouldWriteAndReadCommandsAsEver(Class<?> kind) {
    // given
    var command = counted.command(kind);

    // when
    byte[] bytes = codec.encode(command);

    // then
    assertPinned(kind.getSimpleName(), bytes);
    assertEquals(describe(command), describe(codec.decode(bytes)));
  }

  @ParameterizedTest
  @MethodSource("answerKinds")
  void shouldWriteAndReadAnswersAsEver(Class<?> kind) {
    // given
    var answer = counted.answer(kind);

    // when
    byte[] bytes = Scratch.encode(answer, AnswerCodec::encode);

    // then
    var read = Message.read(bytes, 0, bytes.length, Origin.OWN, AnswerCodec::decode);
    assertPinned(kind.getSimpleName(), bytes);
    assertEquals(describe(answer), describe(read));
  }

  @Test
  void shouldWriteAndReadDeploymentsOfNothingButProcessesAsEver() {
    // given
    var all = (ResourcesDeployed) counted.answer(ResourcesDeployed.class);
    var answer =
        new ResourcesDeployed(all.deploymentKey(), all.processes(), all.tenantId(), List.of());

    // when
    byte[] bytes = Scratch.encode(answer, AnswerCodec::encode);

    // then
    var read = Message.read(bytes, 0, bytes.length, Origin.OWN, AnswerCodec::decode);
    assertPinned("ResourcesDeployed@1", bytes);
    assertEquals(describe(answer), describe(read));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "InstanceCreated@1",
        "InstanceCompleted@1",
        "JobsActivated@5",
        "ConditionsEvaluated@5"
      })
  void shouldWriteAndReadAnswersWithoutTagsAsEver(String name) {
    // given
    byte[] pinned = HexFormat.of().parseHex(PINNED.get(name));

    // when
    var read = Message.read(pinned, 0, pinned.length, Origin.OWN, AnswerCodec::decode);

    // then
    assertPinned(name, Scratch.encode(read, AnswerCodec::encode));
  }

  @ParameterizedTest
  @ValueSource(strings = {"OpenSubscription@18", "TakeOverSubscription@18"})
  void shouldWriteAndReadSubscriptionsWithoutADelayAsEver(String name) {
    // given
    byte[] pinned = HexFormat.of().parseHex(PINNED.get(name));

    // when
    Command read = codec.decode(pinned);

    // then
    assertPinned(name, codec.encode(read));
  }

  @Test
  void shouldWriteAndReadModificationsByKeysAsEver() {
    // given
    byte[] pinned = HexFormat.of().parseHex(PINNED.get("ModifyProcessInstance@5"));

    // when
    Command read = codec.decode(pinned);

    // then
    assertPinned("ModifyProcessInstance@5", codec.encode(read));
  }

  @Test
  void shouldReadBatchesWithoutAReference() {
    // given
    byte[] pinned = HexFormat.of().parseHex(PINNED.get("CreateBatch@5"));

    // when
    var read = assertInstanceOf(CreateBatch.class, codec.decode(pinned));

    // then
    assertEquals(0, read.work().operationReference());
    assertEquals(2, read.work().moves().size());
    assertEquals(2, read.items().size());
  }

  @Test
  void shouldWriteAndReadEntriesAsEver() {
    // given
    var batch = new Batch(1, 2, 3, 4, 0x5_0000_0006L, 7);

    // when
    byte[] ofVersionOne = HexFormat.of().parseHex(PINNED.get("YieldJobs@1"));
    byte[] ofThis = codec.encode(new UpdateJobRetries(5, 6));
    byte[] bytes = codec.encodeEntry(batch, List.of(ofVersionOne, ofThis));

    // then
    assertPinned("LogEntry", bytes);
    assertEquals(batch, codec.decodeEntry(bytes).batch());
  }

  @Test
  void shouldReadEntriesOfBeforeTheyHadTheLeadersHeap() {
    // when
    var entry = codec.decodeEntry(HexFormat.of().parseHex(PINNED.get("LogEntry@5")));

    // then
    assertEquals(new Batch(1, 2, 3, 4, 0x5_0000_0006L, 0), entry.batch());
    assertEquals(2, entry.commands().size());
  }

  @Test
  void shouldReadEntriesOfBeforeTheySaidWhatCameOfThem() {
    // when
    var entry = codec.decodeEntry(HexFormat.of().parseHex(PINNED.get("LogEntry@4")));

    // then
    assertEquals(new Batch(1, 2, 3, 4, 0, 0), entry.batch());
    assertEquals(2, entry.commands().size());
  }

  @Test
  void shouldRefuseEntriesOfBeforeTheFirstRelease() {
    // given
    byte[] bytes = HexFormat.of().parseHex(PINNED.get("LogEntry@1"));

    // when
    var failure =
        assertThrows(MalformedCommandException.class, () -> codec.decodeEntry(bytes)).getMessage();

    // then
    assertTrue(failure.contains("version 4 or later, but it is of version 1"), failure);
    assertTrue(failure.contains("start with an empty data directory"), failure);
  }

  static List<Command> briefCommands() {
    var variables = JsonObject.parse("{\"v\":1}".getBytes(UTF_8));
    return List.of(
        new CreateProcessInstance("p", -1, 0, variables, null, "<default>"),
        new CompleteJob(1, JsonObject.empty()));
  }

  @ParameterizedTest
  @MethodSource("briefCommands")
  void shouldWriteAndReadBriefCommandsAsEver(Command command) {
    // when
    byte[] bytes = codec.encode(command);

    // then
    assertPinned(
        switch (command) {
          case CreateProcessInstance _ -> "CreateLatest";
          default -> "CompleteJobOnly";
        },
        bytes);
    assertEquals(command, codec.decode(bytes));
  }

  @Test
  void shouldReadWhatVersionOneMeantByGivingJobsBack() {
    // when
    var read = codec.decode(HexFormat.of().parseHex(PINNED.get("YieldJobs@1")));

    // then
    assertEquals(
        new YieldJobs(
            List.of(new Activation(1, Activation.ANY), new Activation(2, Activation.ANY))),
        read);
  }

  @Test
  void shouldTakeJobsOfThoseWhoSayNoKindForWorkOfElements() {
    // given
    byte[] bytes = HexFormat.of().parseHex(PINNED.get("JobsActivated@1"));

    // when
    var read = Message.read(bytes, 0, bytes.length, Origin.OWN, AnswerCodec::decode);

    // then
    var jobs = assertInstanceOf(JobsActivated.class, read).jobs();
    assertEquals(JobKind.BPMN_ELEMENT, jobs.getFirst().kind());
  }

  /// Brokers without an audit log read what makes no use of it.
  @ParameterizedTest
  @ValueSource(strings = {"AttributedCommand@5", "ExpireHistory@5"})
  void shouldWriteAsBeforeWhatHasNothingOfTheAuditLog(String name) {
    // given
    byte[] former = HexFormat.of().parseHex(PINNED.get(name));

    // when
    byte[] again = codec.encode(codec.decode(former));

    // then
    assertPinned(name, again);
  }

  /// Brokers of former versions read messages and subscriptions without a business id.
  @ParameterizedTest
  @ValueSource(strings = {"PublishMessage@6", "OpenSubscription@6", "CorrelateAtOnce@6"})
  void shouldWriteAsBeforeWhatHasNoBusinessId(String name) {
    byte[] former = HexFormat.of().parseHex(PINNED.get(name));

    assertPinned(name, codec.encode(codec.decode(former)));
  }

  /// Brokers of release 0.5 read a correlation that also starts processes.
  @Test
  void shouldWriteAsBeforeACorrelationThatStartsProcesses() {
    byte[] former = HexFormat.of().parseHex(PINNED.get("CorrelateAtOnce@starts"));

    assertPinned("CorrelateAtOnce@starts", codec.encode(codec.decode(former)));
  }

  /// Brokers without an MCP server read what names no tool.
  @ParameterizedTest
  @ValueSource(strings = {"AttributedCommand@6", "NoteAttempts@6"})
  void shouldWriteAsBeforeWhatNamesNoTool(String name) {
    byte[] former = HexFormat.of().parseHex(PINNED.get(name));

    assertPinned(name, codec.encode(codec.decode(former)));
  }

  /// Brokers of former versions read messages without a trace.
  @ParameterizedTest
  @ValueSource(
      strings = {"CorrelateMessage@7", "CorrelateAwaited@7", "ClaimBusinessId@7", "AnswerClaim@7"})
  void shouldWriteAsBeforeWhatHasNoTrace(String name) {
    byte[] former = HexFormat.of().parseHex(PINNED.get(name));

    assertPinned(name, codec.encode(codec.decode(former)));
  }

  /// Brokers of former versions read messages without a slot.
  @ParameterizedTest
  @ValueSource(strings = {"CorrelateMessage@12", "CorrelateAwaited@12"})
  void shouldWriteAsBeforeWhatHasNoSlot(String name) {
    byte[] former = HexFormat.of().parseHex(PINNED.get(name));

    assertPinned(name, codec.encode(codec.decode(former)));
  }

  /// Brokers of former versions read the receipts of imports and restarts.
  @Test
  void shouldWriteReceiptsWithoutAStartLockAsBefore() {
    byte[] former = HexFormat.of().parseHex(PINNED.get("TakeOverReceipt@13"));

    assertPinned("TakeOverReceipt@13", codec.encode(codec.decode(former)));
  }

  /// Brokers of former versions read the request of a replica without history segments.
  @Test
  void shouldAskForAHistoryWithoutSegmentsAsBefore() {
    assertPinned("CopyHistory@5", CommandCodec.encode(new CopyHistory(1, 2, 3)));
  }

  /// Brokers of former versions read shares without a priority.
  @Test
  void shouldWriteSharesWithoutAPriorityAsBefore() {
    byte[] former = HexFormat.of().parseHex(PINNED.get("ReportShares@8"));

    assertPinned("ReportShares@8", codec.encode(codec.decode(former)));
  }

  /// Members of former versions read retry policies without `maxTimeouts`.
  @Test
  void shouldWriteRetryPoliciesWithoutATimeoutLimitAsBefore() {
    for (String name : List.of("SetRetryPolicy@8", "DistributeJobType@8"))
      assertPinned(name, codec.encode(codec.decode(HexFormat.of().parseHex(PINNED.get(name)))));
    byte[] former = HexFormat.of().parseHex(PINNED.get("JobTypesRead@8"));

    var read = Message.read(former, 0, former.length, Origin.OWN, AnswerCodec::decode);

    assertPinned("JobTypesRead@8", Scratch.encode(read, AnswerCodec::encode));
  }

  /// Members of former versions read layouts with one running step.
  @Test
  void shouldWriteLayoutsWithoutConcurrentStepsAsBefore() {
    byte[] command = HexFormat.of().parseHex(PINNED.get("ReplaceLayout@12"));
    assertPinned("ReplaceLayout@12", codec.encode(codec.decode(command)));
    for (String name : List.of("LayoutRead@12", "BrokerReport@12")) {
      byte[] former = HexFormat.of().parseHex(PINNED.get(name));
      var read = Message.read(former, 0, former.length, Origin.OWN, AnswerCodec::decode);
      assertPinned(name, Scratch.encode(read, AnswerCodec::encode));
    }
  }

  /// Gateways of former versions read the report of a broker without erasures.
  @Test
  void shouldWriteAsBeforeAReportWithoutErasures() {
    byte[] former = HexFormat.of().parseHex(PINNED.get("BrokerReport@7"));

    var read = Message.read(former, 0, former.length, Origin.OWN, AnswerCodec::decode);

    assertPinned("BrokerReport@7", Scratch.encode(read, AnswerCodec::encode));
  }

  @Test
  void shouldWriteAndReadACancellationWithAReasonAsEver() {
    var cancel = new CancelProcessInstance(1, "Why");

    byte[] bytes = codec.encode(cancel);

    assertPinned("CancelProcessInstance@reason", bytes);
    assertEquals(cancel, codec.decode(bytes));
  }

  @Test
  void shouldWriteAndReadAMigrationThatRecreatesJobsAsEver() {
    var migrate = new MigrateProcessInstance(1, 2, List.of(), List.of("a"));

    byte[] bytes = codec.encode(migrate);

    assertPinned("MigrateProcessInstance@recreating", bytes);
    assertEquals(migrate, codec.decode(bytes));
  }

  @Test
  void shouldWriteAndReadADrainingDeletionAsEver() {
    var delete = new DeleteResource(1, true);

    byte[] bytes = codec.encode(delete);

    assertPinned("DeleteResource@drains", bytes);
    assertEquals(delete, codec.decode(bytes));
  }

  @Test
  void shouldWriteAndReadAStagedDeploymentAsEver() {
    var stage = new DeployResources(List.of(new Resource("a", new byte[] {1})), "t", true);

    byte[] bytes = codec.encode(stage);

    assertPinned("DeployResources@staged", bytes);
    assertEquals(describe(stage), describe(codec.decode(bytes)));
  }

  @Test
  void shouldWriteAndReadDeploymentsWithRulesAsEver() {
    var file = new Resource("a", new byte[] {1});
    var rules = ModelRules.RELEASE_0_5;
    var process = new DeployedProcess("p", 1, 2, file, "t", false, false, rules);
    var decisions =
        new DeployedResource(
            ResourceKind.DECISION_REQUIREMENTS,
            "d",
            1,
            2,
            "n",
            "s",
            "",
            file,
            "t",
            3,
            List.of(),
            false,
            rules);

    assertAll(
        Stream.of(
                new DeployResources(List.of(file), "t", false, List.of(new FileRules("a", rules))),
                new DistributeDeployment(3, List.of(process)),
                new DistributeResources(3, List.of(decisions)))
            .map(
                command ->
                    () -> {
                      byte[] bytes = codec.encode(command);
                      assertPinned(command.getClass().getSimpleName() + "@rules", bytes);
                      assertEquals(describe(command), describe(codec.decode(bytes)));
                    }));
  }

  @Test
  void shouldWriteAndReadACreationWithAVersionTagAsEver() {
    var variables = JsonObject.parse("{\"v\":4}".getBytes(UTF_8));
    var create = new CreateProcessInstance("p", -1, 0, variables, null, "t").tagged("v");

    byte[] bytes = codec.encode(create);

    assertPinned("CreateProcessInstance@tag", bytes);
    assertEquals(create, codec.decode(bytes));
  }

  /// Members of release 0.4 exchange backups without their clusters.
  @Test
  void shouldWriteAsBeforeBackupsThatNameNoCluster() {
    byte[] request = HexFormat.of().parseHex(PINNED.get("ManageBackups@16"));
    assertPinned(
        "ManageBackups@16", CommandCodec.encode(CommandCodec.decodeRequest(request, Origin.PEER)));
    for (String name : List.of("BackupsRead@16", "BackupStateRead@16")) {
      byte[] former = HexFormat.of().parseHex(PINNED.get(name));
      var read = Message.read(former, 0, former.length, Origin.OWN, AnswerCodec::decode);
      assertPinned(name, Scratch.encode(read, AnswerCodec::encode));
    }
  }

  @Test
  void shouldWriteADeploymentWithNoticesAsCompactlyAsAPlainOne() {
    var plain = new DeployResources(List.of(new Resource("a", new byte[] {1})), "t");

    byte[] bytes = codec.encode(plain.withNotices());

    assertEquals(codec.encode(plain).length, bytes.length);
    assertPinned("DeployResources@notices", bytes);
    assertEquals(describe(plain.withNotices()), describe(codec.decode(bytes)));
  }

  @Test
  void shouldWriteAndReadRolloutsWithoutReleasesAsEver() {
    byte[] request = HexFormat.of().parseHex(PINNED.get("ReadRollouts@17"));
    byte[] answer = HexFormat.of().parseHex(PINNED.get("RolloutsRead@17"));

    var read = Message.read(answer, 0, answer.length, Origin.OWN, AnswerCodec::decode);

    assertPinned("RolloutsRead@17", Scratch.encode(read, AnswerCodec::encode));
    assertPinned(
        "ReadRollouts@17", CommandCodec.encode(CommandCodec.decodeRequest(request, Origin.PEER)));
  }

  private static void assertPinned(String name, byte[] bytes) {
    String hex = HexFormat.of().formatHex(bytes);
    assertNotNull(
        PINNED.get(name), () -> "Add to a new file in " + DIRECTORY + ": " + name + " " + hex);
    assertEquals(withoutVersion(PINNED.get(name)), withoutVersion(hex));
  }

  /// Each message says in its header which version of the schema wrote it, whether or not that
  /// version changed anything about it.
  private static String withoutVersion(String hex) {
    return hex.replaceAll("(?<=5a0a)0[1-8]00", "....");
  }

  static List<Class<?>> otherRequestKinds() {
    return MadeUpMessages.otherRequestKinds();
  }

  @ParameterizedTest
  @MethodSource("otherRequestKinds")
  void shouldWriteAndReadOtherRequestsAsEverButNotFromALog(Class<?> kind) {
    // given
    var request = counted.request(kind);

    // when
    byte[] bytes = CommandCodec.encode(request);

    // then
    assertPinned(kind.getSimpleName(), bytes);
    assertEquals(describe(request), describe(CommandCodec.decodeRequest(bytes, Origin.PEER)));
    assertThrows(MalformedCommandException.class, () -> codec.decode(bytes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CreateAtElements", "CreateWithDetails", "CompleteJobWithResult"})
  void shouldReadStoredShapesAsOneCommandAndWriteThemAsEver(String name) {
    // given
    byte[] pinned = HexFormat.of().parseHex(PINNED.get(name));

    // when
    Command read = codec.decode(pinned);

    // then
    assertTrue(read instanceof CreateProcessInstance || read instanceof CompleteJob, name);
    assertPinned(name, codec.encode(read));
  }

  @Test
  void shouldReadAUniqueCreationAsAnyOther() {
    // given
    byte[] unique = HexFormat.of().parseHex(PINNED.get("CreateWithDetails@unique"));

    // when
    Command read = codec.decode(unique);

    // then
    assertPinned("CreateWithDetails", codec.encode(read));
  }
}
