package io.skep.converter.bpmn;

import io.skep.converter.ConversionOptions;
import io.skep.converter.Platform;
import io.skep.converter.Resource;
import io.skep.converter.bpmn.Tasks.Work;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import io.skep.converter.xml.UnreadableException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Converts one BPMN file in place: walks its processes, and hands each setting to its converter.
public final class BpmnConversion {
  private static final String FLOWABLE = "http://flowable.org/bpmn";
  private static final Pattern NODE =
      Pattern.compile("task|.*(Task|Event|Gateway|[sS]ubProcess)|callActivity|transaction");

  private final Element definitions;
  private final Model model;
  private final Report report;
  private final Expressions expressions;
  private final Mappings mappings;
  private final Tasks tasks;
  private final Calls calls;
  private final Decisions decisions;
  private final Timers timers;
  private final UserTasks userTasks;
  private final Forms forms;
  private final Events events;
  private final Listeners listeners;
  private final Loops loops;
  private final Compensations compensations;
  private final Flows flows;
  private final StartEvents startEvents;
  private final CancelEvents cancelEvents;
  private final CatchEvents catchEvents;
  private final ApplicationJobs applicationJobs;
  private final boolean isForStarter;

  /// @throws UnreadableException if the element is not the root of a BPMN file
  public BpmnConversion(
      Element definitions,
      String fileName,
      ConversionOptions options,
      Neighbours neighbours,
      Report report)
      throws UnreadableException {
    if (!definitions.is("definitions") || !definitions.namespace().equals(Model.BPMN))
      throw new UnreadableException(
          definitions.line(),
          "Expected the definitions of BPMN 2.0, but found '%s' of the namespace '%s'"
              .formatted(definitions.name(), definitions.namespace()));
    this.definitions = definitions;
    this.report = report;
    isForStarter = options.starter();
    model = new Model(definitions);
    applicationJobs = new ApplicationJobs(model);
    expressions = new Expressions(options, applicationJobs, report);
    mappings = new Mappings(expressions, options.starter(), report);
    tasks = new Tasks(model, expressions, mappings, options.starter(), report);
    calls = new Calls(expressions, mappings, options.starter(), report);
    decisions = new Decisions(neighbours.decisions(), expressions, mappings, calls, report);
    timers = new Timers(expressions, report);
    userTasks = new UserTasks(expressions, timers, report);
    forms =
        new Forms(
            fileName.replaceFirst("(?i)\\.bpmn(20\\.xml)?$", ""),
            neighbours.formIds(),
            expressions,
            mappings,
            calls,
            options.starter(),
            report);
    events = new Events(model, options, expressions, calls, report);
    listeners = new Listeners(expressions, mappings, options.starter(), report);
    loops = new Loops(expressions, report);
    compensations =
        new Compensations(model, loops, expressions, mappings, options.starter(), report);
    flows = new Flows(model, events, report);
    startEvents = new StartEvents(model, flows, expressions, mappings, options.starter(), report);
    cancelEvents = new CancelEvents(model, flows, report);
    catchEvents = new CatchEvents(model, report);
  }

  /// Converts the file, and returns whether it changed.
  public boolean convert() {
    String platform = Platform.of(definitions);
    if (platform.equals(Platform.NAME)) return false;
    if (definitions.uses(FLOWABLE)) {
      report.error(
          definitions,
          "The model has settings of Flowable. Only models of Camunda 7 and Operaton are converted.",
          "Replace the Flowable namespace with http://camunda.org/schema/1.0/bpmn: most settings have the same names.");
      return false;
    }
    if (definitions.uses(Model.ZEEBE) || (platform.isEmpty() && hasOnlyFeel()))
      return convertAssignments();

    List<Element> processes = definitions.children("process");
    List<Element> executable =
        processes.stream().filter(each -> Model.isTrue(each.get("isExecutable"))).toList();
    if (executable.isEmpty())
      report.error(
          definitions,
          "No process of the file is executable.",
          "Set isExecutable=\"true\" on the processes that should run.");
    List<Element> converted = executable.isEmpty() ? processes : executable;
    converted.forEach(this::convertProcess);
    events.convertNames();
    applicationJobs.write();
    // Pools that are only drawn keep their settings.
    for (Element each : definitions.children()) {
      boolean isSkipped = each.is("process") && !converted.contains(each);
      if (each.namespace().equals(Model.BPMN) && !isSkipped) Leftovers.sweep(each, report);
    }
    Model.take(definitions, "diagramRelationId");
    Model.SOURCES.forEach(definitions::undeclare);
    definitions.take("expressionLanguage");
    Platform.stamp(definitions);
    return true;
  }

  /// Form files that [#convert] has made, with names that have no directory.
  public List<Resource> forms() {
    return forms.generated();
  }

  /// The names of the messages to which [#convert] has given a correlation key.
  public Set<String> messages() {
    return events.keyed();
  }

  private boolean hasOnlyFeel() {
    List<String> texts =
        definitions.tree().stream()
            .filter(each -> each.name().matches("condition(Expression)?|time(Date|Duration|Cycle)"))
            .map(Element::text)
            .toList();
    return texts.stream().anyMatch(text -> text.startsWith("="))
        && texts.stream().noneMatch(JuelParser::hasExpression);
  }

  /// A file for Zeebe runs as it is. Of its leftovers only assignments are refused.
  private boolean convertAssignments() {
    boolean isChanged = false;
    for (Element task : definitions.tree()) {
      if (!task.is("userTask") || !task.namespace().equals(Model.BPMN)) continue;
      if (Model.findZeebe(task, "assignmentDefinition") != null) continue;
      if (task.attributes().stream().noneMatch(each -> Model.SOURCES.contains(each.namespace())))
        continue;
      userTasks.assign(task);
      isChanged |= Model.findZeebe(task, "assignmentDefinition") != null;
    }
    if (Model.SOURCES.stream().anyMatch(definitions::uses)) {
      report.review(
          definitions,
          "The file has settings for both Zeebe and Camunda 7. Of the Camunda 7 settings, only assignments are converted; the others have no effect.",
          "Convert the original, or check what is left.");
    }
    return isChanged;
  }

  private void convertProcess(Element process) {
    MissingIds.generate(process, model, report);
    String tag = Model.take(process, "versionTag");
    if (!tag.isEmpty()) Model.zeebe(process, "versionTag").set("value", tag);
    String ofTasks = Model.take(process, "taskPriority");
    tasks.priority(process, ofTasks.isEmpty() ? Model.take(process, "jobPriority") : ofTasks);
    if (!Model.take(process, "historyTimeToLive").isEmpty()) {
      report.reviewOnce(
          process,
          "historyTimeToLive is removed: the history has one retention period for all processes.",
          "Set it in the broker's configuration.");
    }
    if (Model.isTrue(process.get(Model.SOURCES.get(1), "isStartableInTasklist")))
      Model.take(process, "isStartableInTasklist");
    Model.addProperty(process, "skep.variableRules", "camunda7");
    listeners.convertExecutionListeners(process);
    convertScope(process);
    startEvents.convertInitiator(process);
  }

  private void convertScope(Element scope) {
    if (scope.is("process")) startEvents.convert(scope);
    ConcurrentOutputs.check(scope, report);
    SharedVariables.check(scope, report);
    ConditionTiming.check(scope, report);
    cancelEvents.convert(scope);
    catchEvents.convert(scope);
    compensations.convert(scope);
    flows.convert(scope);
    if (isForStarter) Continuations.record(scope, report);
    for (Element child : scope.children()) if (isNode(child)) convertNode(child);
    if (!isForStarter) ParallelCode.check(scope, report);
  }

  /// Whether it is an activity, an event or a gateway.
  static boolean isNode(Element element) {
    return element.namespace().equals(Model.BPMN) && NODE.matcher(element.name()).matches();
  }

  private void convertNode(Element node) {
    loops.convert(node);
    mappings.convertInputs(node);
    Work work = convertWork(node);
    if (work == Work.MISSING) tasks.placeholder(node);
    if (work == Work.DELEGATED) tasks.priority(node, Model.take(node, "jobPriority"));
    mappings.convertOutputs(node);
    listeners.convertExecutionListeners(node);
    Retries.convert(node, work == Work.EXTERNAL, report);
  }

  private Work convertWork(Element node) {
    switch (node.name()) {
      case "serviceTask", "sendTask" -> {
        return tasks.convert(node, node);
      }
      case "businessRuleTask" -> {
        return decisions.convert(node) ? Work.INTERNAL : tasks.convert(node, node);
      }
      case "scriptTask" -> {
        return tasks.convertScript(node);
      }
      case "task", "manualTask" -> tasks.convertPlain(node);
      case "userTask" -> {
        userTasks.convert(node);
        forms.convert(node);
        listeners.convertTaskListeners(node);
      }
      case "receiveTask" -> events.receive(node, node);
      case "callActivity" -> calls.convert(node);
      case "subProcess", "adHocSubProcess" -> convertScope(node);
      case "transaction" -> convertTransaction(node);
      case "eventBasedGateway" -> flows.addSecondEvent(node);
      case "complexGateway" ->
          report.error(
              node,
              "Complex gateways are not supported.",
              "Use an inclusive or a parallel gateway.");
      default -> {
        return convertEvent(node);
      }
    }
    return Work.INTERNAL;
  }

  /// Only its cancel events set it apart from a sub-process, and [CancelEvents] has replaced them.
  private void convertTransaction(Element transaction) {
    transaction.rename("subProcess");
    transaction.take("method");
    transaction.take("protocol");
    report.note(transaction, "The transaction is now a plain sub-process.", "Nothing.");
    convertScope(transaction);
  }

  private Work convertEvent(Element event) {
    if (event.is("startEvent") && Model.parentOf(event).is("process")) forms.convert(event);
    Element definition = Model.eventDefinition(event);
    if (definition == null) return Work.INTERNAL;
    switch (definition.name().replace("EventDefinition", "")) {
      case "message" -> {
        if (Events.isThrowing(event)) return send(event, definition);
        events.receive(event, definition);
      }
      case "timer" -> timers.convert(event, definition);
      case "signal" -> events.convertSignal(event, definition);
      case "error" -> events.convertCoded(event, definition, "error");
      case "escalation" -> events.convertCoded(event, definition, "escalation");
      case "conditional" -> events.convertConditional(definition);
      case "cancel" ->
          report.error(
              event,
              "A cancel event needs a transaction that has a cancel boundary event.",
              "Add what is missing. Or throw a compensation event and then an error within the sub-process, and catch the error with a boundary event.");
      case "compensate" -> {
        if (event.is("startEvent"))
          report.error(
              event,
              "Event sub-processes for compensation are not supported.",
              "Attach a compensation boundary event to the sub-process, with these steps as its handler.");
      }
      default -> {}
    }
    return Work.INTERNAL;
  }

  private Work send(Element event, Element definition) {
    Work work = tasks.convert(event, definition);
    if (work != Work.MISSING) return work;
    definition.remove();
    report.review(
        event,
        "The message event had no implementation and sent nothing, so it is now a plain event.",
        "If a message is to be sent, make it a message event with a job type again.");
    return Work.INTERNAL;
  }
}
