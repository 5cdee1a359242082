package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.withLease;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.Cues.Action;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.AcknowledgeMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.store.Presence;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.transfer.Export;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.message.Message;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.domain.engine.process.queue.Restraints;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.problem.ProblemCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/// One instance of a [ScriptedProfile] from its start to its end, in an order drawn from a seed.
final class ScriptedRun {
  private static final int MAX_COMMANDS = 50_000;

  /// A resumption has steps of its own: without a bound, very short turns would never catch up.
  private static final int MAX_SUSPENSIONS = 100;

  private static final int MAX_TRANSFERS = 12;

  /// What happens beside the script, and must not change the outcome.
  enum Interference {
    /// Listeners that do nothing, and answer when nothing else can be done.
    LISTENERS,
    SUSPENSION,
    /// To an equal model.
    MIGRATION,
    /// The second version has listeners if the first has none, and the other way round.
    OTHER_LISTENERS,
    RESTART,
    /// The instance is exported, and continues in a new cluster of up to three partitions.
    TRANSFER,
    /// Jobs are leased and given back, with other priorities.
    LEASES,
    /// The instance is traced: each element instance ends one span of one tree.
    TRACES,
    /// Processes are held at a few elements, until nothing else can be done.
    HOLDS,
    /// Whole processes are paused for a while.
    PAUSES,
    /// Turns end after a few steps, so that the others come between the steps of one command.
    SHORT_TURNS
  }

  private final Set<Interference> interferences;
  private final SplittableRandom random;
  private final FakeResources resources = new FakeResources();
  private final CheckpointMemory checkpoints = new CheckpointMemory();
  private final List<Resource> files = new ArrayList<>();
  private final List<Engine> partitions = new ArrayList<>();
  private final List<HistoryInvariants> histories = new ArrayList<>();
  private final Map<String, Integer> outcome = new TreeMap<>();
  private final List<String> log = new ArrayList<>();
  private final List<EndedSpan> spans = new ArrayList<>();
  private final Cues cues;
  private final int maxFollowUps;

  /// The partition of the instance.
  private Engine engine;

  private int transfers;
  private int commands;
  private int suspensions;
  private int endings;

  ScriptedRun(long modelSeed, Set<Interference> interferences, SplittableRandom random) {
    this.interferences = interferences;
    this.random = random;
    maxFollowUps = has(Interference.SHORT_TURNS) ? random.nextInt(1, 5) : Engine.MAX_FOLLOW_UPS;
    found(1);
    var names = new AtomicInteger();
    var first = new ScriptedProfile(modelSeed, has(Interference.LISTENERS), false, names);
    cues = new Cues(first.script());
    deploy(first);
    if (has(Interference.MIGRATION))
      deploy(
          new ScriptedProfile(
              modelSeed,
              has(Interference.LISTENERS) != has(Interference.OTHER_LISTENERS),
              true,
              names));
  }

  private boolean has(Interference interference) {
    return interferences.contains(interference);
  }

  /// Replaces the cluster with an empty one.
  private void found(int partitionCount) {
    partitions.clear();
    histories.clear();
    for (int id = 1; id <= partitionCount; id++) {
      partitions.add(newEngine(id, partitionCount));
      histories.add(new HistoryInvariants(id));
    }
    engine = partitions.getFirst();
  }

  private Engine newEngine(int partitionId, int partitionCount) {
    var fresh = new Engine(partitionId, partitionCount, resources, true);
    fresh.limitFollowUps(maxFollowUps);
    return fresh;
  }

  private void deploy(ScriptedProfile drawn) {
    var file = resources.file("drawn.bpmn", drawn.processes().toArray(ProcessModel[]::new));
    files.add(file);
    process(new DeployResources(List.of(file), TENANT));
  }

  /// Runs one instance to its end.
  ///
  /// @return how often each element was completed and terminated, and the collected results
  /// @throws AssertionError if a command is refused or the instance is stuck
  Map<String, Integer> play() {
    if (has(Interference.TRACES)) process(new ConfigureTracing(Sampling.of(true, 1)));
    process(EngineFixture.createCommand(ScriptedProfile.ROOT, "{}"));
    while (engine.state().elements().size() > 0 || engine.hasBacklog()) {
      interfere();
      if (engine.hasBacklog()) process(new ContinueFollowUps());
      else if (engine.state().elements().size() > 0) act();
    }
    if (has(Interference.TRACES)) checkSpans();
    return outcome;
  }

  private void checkSpans() {
    var known = new HashSet<TraceContext>();
    // A parent ends after all that it has in it.
    for (EndedSpan span : spans.reversed()) {
      boolean hasParent = known.contains(span.context().withSpan(span.parentSpanId()));
      if (!(known.isEmpty() ? span.parentSpanId() == 0 : hasParent) || !known.add(span.context()))
        throw failure("a span twice or out of its tree: " + span.place().element().id(), null);
    }
    assertEquals(
        endings, spans.stream().filter(span -> span.ending() != EndedSpan.Ending.INCIDENT).count());
  }

  private void act() {
    List<Action> allowed = cues.allowed(engine.state());
    List<Action> first = allowed.stream().filter(action -> !action.isListener()).toList();
    if (!allowed.isEmpty()) {
      Action action = oneOf(first.isEmpty() ? allowed : first);
      cues.gave(action);
      action.commands().forEach(command -> process(withLease(command)));
      return;
    }
    if (Restraints.exist(engine.state())) {
      endRestraints();
      return;
    }
    List<ElementInstance> suspended =
        instances().stream().filter(ElementInstance::isSuspended).toList();
    if (suspended.isEmpty()) throw failure("the instance stands still: " + living(), null);
    process(new ResumeProcessInstance(oneOf(suspended).key()));
  }

  private void endRestraints() {
    process(new HoldProcesses(List.of()));
    for (Pause pause : Pauses.of(engine.state()).all())
      process(new SetProcessPaused(pause.process(), false));
  }

  private void interfere() {
    if (has(Interference.RESTART) && random.nextInt(3) == 0) restart();
    if (has(Interference.TRANSFER) && random.nextInt(2 + transfers) == 0) transfer();
    if (has(Interference.LEASES) && random.nextBoolean()) lease();
    if (has(Interference.HOLDS) && random.nextInt(4) == 0 && !instances().isEmpty())
      hold(processOf(oneOf(instances())));
    if (has(Interference.PAUSES) && random.nextInt(4) == 0 && !instances().isEmpty())
      process(new SetProcessPaused(processOf(oneOf(instances())), random.nextBoolean()));
    if (has(Interference.MIGRATION) && random.nextBoolean() && !instances().isEmpty())
      migrate(oneOf(instances()));
    if (!has(Interference.SUSPENSION) || random.nextInt(3) > 0 || instances().isEmpty()) return;
    ElementInstance instance = oneOf(instances());
    if (instance.isSuspended()) process(new ResumeProcessInstance(instance.key()));
    else if (instance.state() != ElementState.TERMINATING && suspensions++ < MAX_SUSPENSIONS)
      process(new SuspendProcessInstance(instance.key()));
  }

  private static ProcessName processOf(ElementInstance instance) {
    return new ProcessName(TENANT, instance.definition().bpmnProcessId());
  }

  private void hold(ProcessName name) {
    process(new HoldProcesses(List.of(new Hold(name, random.nextInt(8), EngineFixture.START_MS))));
  }

  private void lease() {
    List<String> queues = List.copyOf(engine.state().jobs().activatableQueues());
    if (queues.isEmpty()) return;
    Job job = engine.state().jobs().nextActivatable(List.of(oneOf(queues)));
    process(
        withLease(
            new ActivateJobs(job.type(), "w", 1_000, 1, List.of(), List.of(TENANT), 1_000_000)));
    process(JobChanges.NONE.withPriority(random.nextInt(-1, 2)).of(job.key(), ""));
    for (long key : jobsWithWorkers())
      process(new YieldJobs(List.of(new Activation(key, Activation.ANY))));
  }

  private List<Long> jobsWithWorkers() {
    return all().stream()
        .flatMap(each -> Arrays.stream(each.parts(PartKind.JOB)).boxed())
        .filter(key -> engine.state().jobs().get(key).state() == JobState.ACTIVATED)
        .toList();
  }

  /// As the worker of the job's latest activation would send it.
  private Command withLease(Command command) {
    return switch (command) {
      case CompleteJob c ->
          new CompleteJob(c.jobKey(), c.variables(), c.result(), token(c.jobKey()), "");
      case FailJob c ->
          new FailJob(
              c.jobKey(),
              c.retries(),
              c.backoffMs(),
              c.errorMessage(),
              c.variables(),
              token(c.jobKey()));
      case ThrowError c ->
          new ThrowError(
              c.jobKey(), c.errorCode(), c.errorMessage(), c.variables(), token(c.jobKey()));
      default -> command;
    };
  }

  private String token(long jobKey) {
    return engine.state().jobs().get(jobKey).origin().leaseToken();
  }

  private void restart() {
    checkpoints.begin(engine);
    checkpoints.finish();
    Engine restored = checkpoints.restore(newEngine(1, 1), resources);
    assertEquals(EngineDigest.of(engine), EngineDigest.of(restored), "restored");
    engine = restored;
    partitions.set(0, restored);
    Presence.bringAllBack(engine.state().aggregates());
    log.add("restart");
  }

  private void transfer() {
    if (instances().isEmpty() || transfers == MAX_TRANSFERS) return;
    Export export = Transfers.export(engine.state(), instances().getFirst().key());
    if (export.refusal() != null && export.refusal().reason() == Reason.INVALID_STATE) return;
    if (export.refusal() != null) throw failure(export.refusal().toString(), null);
    // A message that is kept for a subscription under way does not travel with the instance.
    if (hasUntakenMessage()) return;
    transfers++;
    log.add("transfer " + export.instance());
    found(random.nextInt(1, 4));
    for (Resource file : files) process(new DeployResources(List.of(file), TENANT));
    var asked = new ImportInstance(export.instance(), ImportOptions.USUAL);
    InstanceImported result =
        Transfers.install(
            asked,
            partitions.size(),
            (id, command) -> {
              engine = partitions.get(id - 1);
              return run(engine, command);
            });
    if (result.status() != ImportStatus.IMPORTED) throw failure(result.toString(), null);
    cues.follow(result.keys());
    carryMail();
  }

  private boolean hasUntakenMessage() {
    for (Engine partition : partitions)
      for (long key : partition.state().aggregates().sortedKeys()) {
        Message message = partition.state().messages().get(key);
        if (message != null && message.takers().isEmpty()) return true;
      }
    return false;
  }

  private void migrate(ElementInstance instance) {
    // Refused: no cancel listener of the target would take the place of the one that is asked.
    if (has(Interference.OTHER_LISTENERS) && instance.state() == ElementState.TERMINATING) return;
    var source = instance.definition();
    var target =
        engine.state().processes().version(source.bpmnProcessId(), 3 - source.version(), TENANT);
    List<Mapping> mappings =
        source.model().elements().stream()
            .skip(1)
            .map(Element::id)
            .filter(id -> !id.equals("unused") && !id.equals("unreached"))
            .distinct()
            .map(id -> new Mapping(id, id))
            .toList();
    process(new MigrateProcessInstance(instance.key(), target.key(), mappings));
  }

  private void process(Command command) {
    run(
        command instanceof PublishMessage
            ? partitions.get(Transfers.partitionOf(command, partitions.size()) - 1)
            : engine,
        command);
    carryMail();
  }

  /// Until there is none. Only the partition of the instance keeps follow-ups for later.
  private void carryMail() {
    for (boolean isBusy = partitions.size() > 1; isBusy; ) {
      isBusy = false;
      for (Engine from : partitions) {
        while (!from.equals(engine) && from.hasBacklog()) run(from, new ContinueFollowUps());
        for (Engine to : partitions) isBusy |= carryMail(from, to);
      }
    }
  }

  private boolean carryMail(Engine from, Engine to) {
    int toId = to.state().partitionId();
    Mailbox mailbox = from.state().mailboxes().get(toId);
    if (mailbox.unacknowledgedCount() == 0) return false;
    long number = mailbox.firstUnacknowledged();
    run(
        to,
        new ReceiveMessages(
            from.state().partitionId(), number, List.of(mailbox.unacknowledged(0))));
    run(from, new AcknowledgeMessages(toId, number));
    return true;
  }

  private Answer run(Engine partition, Command command) {
    if (++commands > MAX_COMMANDS) throw failure("the instance does not end: " + living(), null);
    Outcome result = partition.process(command, EngineFixture.START_MS, commands, commands);
    log.add("> " + (command instanceof MigrateProcessInstance ? "migrate" : command));
    spans.addAll(result.spans());
    for (Event event : result.events()) {
      log.add(Trace.line(event));
      histories.get(partition.state().partitionId() - 1).check(event, EngineFixture.START_MS);
      count(event);
    }
    if (result.fault() != null) throw failure("a fault", result.fault());
    if (result.answer() instanceof Rejection refused) {
      if (refused.code() != ProblemCode.PROCESS_PAUSED || !Restraints.exist(engine.state()))
        throw failure(refused.toString(), null);
      // The sender does what the refusal says: it repeats the request after the pause.
      endRestraints();
      while (engine.hasBacklog()) process(new ContinueFollowUps());
      return run(partition, command);
    }
    try {
      Presence.bringAllBack(partition.state().aggregates());
      StateInvariants.check(partition.state(), true);
    } catch (AssertionError e) {
      throw failure(e.getMessage(), e);
    }
    return result.answer();
  }

  private void count(Event event) {
    switch (event) {
      case ElementEvent.ElementCompleted _, ElementEvent.ElementTerminated _ -> {
        endings++;
        String line = Trace.line(event);
        if (!line.contains(Script.MAYBE)) outcome.merge(line, 1, Integer::sum);
      }
      case VariableEvent.Assignment variable
          when variable.name().startsWith("results")
              && variable.scopeKey() == variable.processInstanceKey() ->
          outcome.put(variable.name() + new String(variable.value(), StandardCharsets.UTF_8), 1);
      default -> {}
    }
  }

  /// With the last things that happened; `-Dlog=` says how many.
  AssertionError failure(String what, Throwable cause) {
    int from = Math.max(0, log.size() - Integer.getInteger("log", 25));
    return new AssertionError(
        "%s with %s, after\n  %s"
            .formatted(what, interferences, String.join("\n  ", log.subList(from, log.size()))),
        cause);
  }

  private List<ElementInstance> all() {
    var elements = engine.state().elements();
    return Arrays.stream(elements.sortedKeys()).mapToObj(elements::get).toList();
  }

  private List<ElementInstance> instances() {
    return all().stream().filter(each -> each.scopeKey() == 0).toList();
  }

  private List<String> living() {
    return all().stream().map(each -> each.element().id() + " " + each.state()).toList();
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
