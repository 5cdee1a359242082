package io.skep.analysis.replay;

import io.skep.analysis.replay.Run.Delivery;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.analysis.scenario.Mocks;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalCommand.DistributeSignal;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Answer;
import io.skep.port.in.query.InstanceReplays.AnswerSource;
import io.skep.port.in.query.InstanceReplays.Awaited;
import io.skep.port.in.query.InstanceReplays.InputKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Gives one run the inputs that the history lacks, and notes where they came from.
final class Answers {
  /// Ends a loop that the same answer would repeat forever.
  private static final int MAX_EXTRA_TURNS = 100;

  /// An input that a run has needed.
  record Use(Awaited input, AnswerSource source) {}

  /// An input that an element instance waits for now.
  ///
  /// @param key of the job, user task or subscription
  record Open(Node node, Awaited input, long key, Function<Answer, Command> command) {}

  private final Map<Awaited, Answer> given;
  private final Predicate<Awaited> isAssumed;
  private final Set<Use> uses = new LinkedHashSet<>();
  private final Set<Long> answeredKeys = new HashSet<>();

  private Answers(Map<Awaited, Answer> given, Predicate<Awaited> isAssumed) {
    this.given = given;
    this.isAssumed = isAssumed;
  }

  /// What the default versions wait for is already live, and must not hide the changes behind it.
  /// Unless the user has answered it, it is assumed to arrive without variables.
  static Answers forDefaults(Map<Awaited, Answer> given) {
    return new Answers(given, _ -> true);
  }

  /// Makes the same assumptions as the run in the default versions, and no others.
  static Answers forChanges(Map<Awaited, Answer> given, Set<Use> ofDefaults) {
    return new Answers(given, input -> ofDefaults.contains(new Use(input, AnswerSource.ASSUMED)));
  }

  Set<Use> uses() {
    return uses;
  }

  /// Mocks are left out, because their elements are in no file.
  void note(Open open, AnswerSource source) {
    if (!Mocks.isMock(open.node.place())) uses.add(new Use(open.input, source));
  }

  /// Delivers one of the inputs. Given answers come first, because they may interrupt the others.
  ///
  /// @param recordedTurns how often the recorded instance repeated an element at most
  /// @param atMs gives the time of an answer, epoch milliseconds
  /// @return whether the engine has accepted one
  boolean answerOneOf(List<Open> all, Run run, int recordedTurns, Function<Node, Long> atMs) {
    for (AnswerSource source : List.of(AnswerSource.ANSWER, AnswerSource.ASSUMED))
      for (Open open : all) {
        Answer answer = given.get(open.input);
        boolean applies =
            source == AnswerSource.ANSWER
                ? answer != null
                : answer == null && isAssumed.test(open.input);
        if (!applies
            || open.node.address().occurrence() > recordedTurns + MAX_EXTRA_TURNS
            || run.isSuspended(open.node)
            || !answeredKeys.add(open.key)) continue;
        run.sandbox.skipTo(atMs.apply(open.node));
        Command command =
            open.command.apply(
                answer != null ? answer : new Answer(open.input, JsonObject.empty(), null));
        if (run.deliver(new Delivery(open.node, open.key, command, null), run.nowMs())) {
          note(open, source);
          return true;
        }
      }
    return false;
  }

  /// An event-based gateway has one for each of its messages and signals.
  static List<Open> openAt(Node node, Run run) {
    Job job = Run.first(run.jobs(node), Run::isOpen);
    if (job != null)
      return List.of(
          open(node, node.element().id(), kindOf(job), job.key(), each -> resultOf(job, each)));
    UserTask task = run.openTask(node);
    if (task != null)
      return List.of(
          open(
              node,
              node.element().id(),
              InputKind.USER_TASK,
              task.key(),
              each -> new CompleteUserTask(task.key(), each.variables(), "")));

    var events = new ArrayList<Open>();
    for (ProcessSubscription message : run.messageSubscriptions(node))
      if (Playback.isOwnEvent(node, message.event()))
        events.add(
            open(
                node,
                node.element(message.event()).id(),
                InputKind.MESSAGE,
                message.key(),
                each -> run.publicationFor(node, message, each.variables())));
    for (SignalSubscription signal : run.signalSubscriptions(node))
      if (Playback.isOwnEvent(node, signal.event()))
        events.add(
            open(
                node,
                node.element(signal.event()).id(),
                InputKind.SIGNAL,
                signal.key(),
                each ->
                    new DistributeSignal(
                        Run.SIGNAL_KEY,
                        signal.start().signalName(),
                        each.variables(),
                        Tenants.DEFAULT)));
    return Collections.unmodifiableList(events);
  }

  private static Open open(
      Node node, String elementId, InputKind kind, long key, Function<Answer, Command> command) {
    return new Open(node, new Awaited(node.address().processId(), elementId, kind), key, command);
  }

  private static InputKind kindOf(Job job) {
    if (job.origin().kind().isListener() || job.origin().kind().isTaskListener())
      return InputKind.LISTENER;
    return job.type().equals(UserJobTask.JOB_TYPE) ? InputKind.USER_TASK : InputKind.JOB;
  }

  private static Command resultOf(Job job, Answer answer) {
    String code = answer.errorCode();
    if (code != null) return new ThrowError(job.key(), code, "", answer.variables());
    // The engine rejects variables from a task listener.
    boolean takesVariables = !job.origin().kind().isTaskListener();
    return new CompleteJob(job.key(), takesVariables ? answer.variables() : JsonObject.empty());
  }
}
