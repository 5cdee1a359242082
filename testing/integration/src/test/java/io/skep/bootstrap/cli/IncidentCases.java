package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.Models.definitions;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.process;

import io.skep.domain.engine.process.incident.IncidentType;
import java.util.List;
import java.util.function.BiConsumer;

/// A way to raise each type of incident, and what its explanation must name.
final class IncidentCases {
  static final String TYPOS =
      definitions(
          "typos",
          "<startEvent id='s'/><exclusiveGateway id='g'/><endEvent id='u'/><endEvent id='c'/>"
              + flow("s", "g")
              + condition("f1", "u", "=uper case(kind) = \"A\"")
              + condition("f2", "c", "=knid = \"b\""));

  private static final String VARIABLES = "-s kind=b -v '{\"order\":{\"total\":7},\"amount\":0}'";

  /// @param model of the process `p`, or `typos`
  /// @param then gets the key of the instance, and causes the incident
  record Case(String model, BiConsumer<CliFixture, String> then, List<String> expected) {
    void raise(CliFixture skep) {
      skep.deploy(model);
      String key = skep.start((model.equals(TYPOS) ? "typos " : "p ") + VARIABLES);
      then.accept(skep, key);
    }
  }

  private IncidentCases() {}

  /// Has no default, so that a new type does not compile without a case.
  static Case of(IncidentType type) {
    return switch (type) {
      case CONDITION_ERROR ->
          new Case(
              TYPOS,
              (_, _) -> {},
              List.of(
                  "Cause: knid is missing (did you mean kind?)",
                  "so no condition of g is true, and it has no default flow.",
                  "Condition of the flow to c: =knid = \"b\"",
                  "Note: No function found with name 'uper case'"));
      case IO_MAPPING_ERROR ->
          atOnce(
              job(
                  "<zeebe:ioMapping><zeebe:input source='=assert(amount, amount > 0)' target='n'/></zeebe:ioMapping>"),
              "Cause: amount is 0, so Skep cannot evaluate the input n.",
              "Problem: Assertion failure");
      case EXTRACT_VALUE_ERROR ->
          atOnce(
              element("serviceTask", "t", "<zeebe:taskDefinition type='t' retries='=order.totl'/>"),
              "Cause: order.totl is missing (did you mean order.total?), so Skep cannot evaluate the retries.",
              "Expression: =order.totl");
      case CALLED_ELEMENT_ERROR ->
          atOnce(
              element("callActivity", "t", "<zeebe:calledElement processId='=\"ship-\" + kind'/>"),
              "could not start the process",
              "Called process: \"ship-b\"",
              "Computed from: =\"ship-\" + kind, where kind is \"b\"");
      case CALLED_DECISION_ERROR ->
          atOnce(decision("rat"), "could not find the decision", "Called decision: \"rat\"");
      case DECISION_EVALUATION_ERROR ->
          atOnce(decision("rate"), "decision failed", "Decision: rate", "Input Amount: 0");
      case FORM_NOT_FOUND ->
          atOnce(
              element("userTask", "t", "<zeebe:userTask/><zeebe:formDefinition formId='aproval'/>"),
              "could not find the form",
              "Form: \"aproval\"");
      case RESOURCE_NOT_FOUND ->
          atOnce(
              job(
                  "<zeebe:linkedResources><zeebe:linkedResource resourceId='robot' resourceType='RPA' bindingType='latest' linkName='r'/></zeebe:linkedResources>"),
              "could not find a linked resource",
              "Linked resource: \"robot\"");
      case MESSAGE_SIZE_EXCEEDED ->
          atOnce(
              element(
                  "scriptTask",
                  "t",
                  "<zeebe:script resultVariable='r' expression='=string join(for i in 1..5000 return string join(for j in 1..2 return \"%s\" + kind))'/>"
                      .formatted("x".repeat(450))),
              "exceed a size limit",
              "Size of order: 11 characters",
              "where kind is \"b\"");
      case JOB_NO_RETRIES -> failing(job(""), "", "The job failed", "Job type: t");
      case UNHANDLED_ERROR_EVENT ->
          failing(job(""), " --error E42", "catches the error", "Error code: E42");
      case EXECUTION_LISTENER_NO_RETRIES ->
          failing(
              job(
                  "<zeebe:executionListeners><zeebe:executionListener eventType='start' type='=kind'/></zeebe:executionListeners>"),
              "",
              "execution listener failed",
              "Job type: b");
      case TASK_LISTENER_NO_RETRIES ->
          failing(
              element(
                  "userTask",
                  "t",
                  "<zeebe:userTask/><zeebe:taskListeners><zeebe:taskListener eventType='creating' type='check'/></zeebe:taskListeners>"),
              "",
              "task listener failed",
              "Job type: check");
      case AD_HOC_SUB_PROCESS_NO_RETRIES ->
          failing(
              "<adHocSubProcess id='t'><extensionElements><zeebe:taskDefinition type='agent'/></extensionElements><task id='tool'/></adHocSubProcess>",
              "",
              "ad-hoc sub-process failed",
              "Job type: agent");
      case SECRET_RESOLUTION_ERROR ->
          new Case(
              process(
                  "p",
                  job(
                      "<zeebe:ioMapping><zeebe:input source='=camunda.secrets.TOKEN' target='token'/></zeebe:ioMapping>")),
              (skep, _) -> skep.activate("t", "'timeout':60000"),
              List.of("secret that could not be resolved", "Secret: camunda.secrets.TOKEN"));
      case UNKNOWN ->
          new Case(
              process("p", job("")),
              (skep, _) ->
                  skep.post(
                      "/v2/process-instances/import",
                      """
                      {'instances':[{'formatVersion':1,'source':'old','id':'1','tenantId':'<default>','process':{'id':'p'},
                        'children':[{'id':'2','elementId':'t','state':'ACTIVATING','incidents':[{'message':'Stuck'}]}]}]}"""),
              List.of("was imported with this incident", "Imported from: old", "Stuck"));
    };
  }

  private static Case atOnce(String element, String... expected) {
    return new Case(process("p", element), (_, _) -> {}, List.of(expected));
  }

  private static Case failing(String element, String options, String... expected) {
    return new Case(
        process("p", element),
        (skep, key) -> skep.ok("job fail " + skep.jobOf(key) + options),
        List.of(expected));
  }

  static String job(String extensions) {
    return element("serviceTask", "t", "<zeebe:taskDefinition type='t'/>" + extensions);
  }

  private static String decision(String id) {
    return element(
        "businessRuleTask",
        "t",
        "<zeebe:calledDecision decisionId='%s' resultVariable='r'/>".formatted(id));
  }

  static String condition(String id, String target, String expression) {
    return "<sequenceFlow id='%s' sourceRef='g' targetRef='%s'><conditionExpression>%s</conditionExpression></sequenceFlow>"
        .formatted(id, target, expression);
  }
}
