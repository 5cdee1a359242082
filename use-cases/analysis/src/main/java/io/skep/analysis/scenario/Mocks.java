package io.skep.analysis.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The models of one run, with mocks in place of called processes and decisions.
///
/// A mocked process is a real process with a single job. The engine therefore maps its variables
/// and propagates its errors as for any called process.
public final class Mocks implements ProcessReader {
  private static final String FOLDER = "skep:mock/";
  private static final String DECISIONS = FOLDER + "decisions.dmn";

  private final ProcessReader reader;
  private final Environment environment;
  private final List<Resource> files = new ArrayList<>();
  private final List<ProcessModel> processes = new ArrayList<>();

  private final TreeSet<String> missingDecisions;
  private final Map<String, Integer> evaluations = new HashMap<>();

  /// @param models the files of the real processes, decisions and forms
  public Mocks(ProcessReader reader, List<Resource> models, Environment environment) {
    this.reader = reader;
    this.environment = environment;
    missingDecisions = new TreeSet<>(environment.decisions().keySet());
    for (Resource file : models) {
      Reading reading = read(file.name(), file.content());
      if (reading instanceof Readable readable) {
        if (readable.processes().isEmpty()) continue;
        processes.addAll(readable.processes());
      }
      if (reading instanceof Decisions(DecisionModel model, _))
        model.decisions().forEach(decision -> missingDecisions.remove(decision.id()));
      files.add(file);
    }

    for (String id : new TreeSet<>(environment.processes().keySet())) files.add(processMock(id));
    if (!missingDecisions.isEmpty()) files.add(new Resource(DECISIONS, new byte[] {' '}));
  }

  /// Whether an element belongs to a mocked process.
  public static boolean isMock(Place place) {
    return place.definition().deployed().resource().name().startsWith(FOLDER);
  }

  /// The files to deploy.
  public List<Resource> files() {
    return files;
  }

  /// The processes that are not mocked.
  List<ProcessModel> processes() {
    return processes;
  }

  /// How often tasks have called a mocked decision.
  int turnsOf(String decisionId) {
    return evaluations.getOrDefault(decisionId, 0);
  }

  @Override
  public Reading read(String name, byte[] content) {
    if (name.equals(DECISIONS)) return new Decisions(new MockedDecisions(null));
    Reading reading = reader.read(name, content);
    if (name.startsWith(FOLDER)) return reading;
    return switch (reading) {
      case Readable(var models, var objections, int sinceLogic, var underRules) ->
          new Readable(
              models.stream()
                  .filter(model -> !environment.processes().containsKey(model.bpmnProcessId()))
                  .toList(),
              objections,
              sinceLogic,
              underRules);
      case Decisions(DecisionModel model, var objections) ->
          new Decisions(new MockedDecisions(model), objections);
      case Document _, Unreadable _ -> reading;
    };
  }

  @Override
  public Expression readExpression(String text) {
    return reader.readExpression(text);
  }

  private Resource processMock(String id) {
    String tag = versionTagOfCalls(id);
    String xml =
        """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="skep:mock">
        <process id="%s" isExecutable="true">%s
          <startEvent id="skep-mock-start"/>
          <sequenceFlow id="skep-mock-flow" sourceRef="skep-mock-start" targetRef="skep-mock"/>
          <serviceTask id="skep-mock">
            <extensionElements><zeebe:taskDefinition type="skep:mock" retries="1"/></extensionElements>
          </serviceTask>
        </process>
      </definitions>
      """
            .formatted(
                escaped(id),
                tag.isEmpty()
                    ? ""
                    : "<extensionElements><zeebe:versionTag value=\"%s\"/></extensionElements>"
                        .formatted(escaped(tag)));
    return new Resource(FOLDER + id + ".bpmn", xml.getBytes(UTF_8));
  }

  /// The version tag by which the models call a process or decision; empty if they use none.
  private String versionTagOfCalls(String id) {
    for (ProcessModel model : processes) {
      for (Element element : model.elements()) {
        if (element instanceof CallActivity call
            && constant(call.processId()).equals(id)
            && call.binding().kind() == Binding.Kind.VERSION_TAG)
          return call.binding().versionTag();
        if (element instanceof DecisionTask task
            && constant(task.decisionId()).equals(id)
            && task.binding().kind() == Binding.Kind.VERSION_TAG)
          return task.versionTag() == null
              ? task.binding().versionTag()
              : constant(task.versionTag());
      }
    }
    return "";
  }

  private static String constant(Expression expression) {
    return expression instanceof StaticText text ? text.text() : "";
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }

  /// The decisions of a file, or the mocked decisions that no file has.
  private final class MockedDecisions implements DecisionModel {
    private final @Nullable DecisionModel real;

    MockedDecisions(@Nullable DecisionModel real) {
      this.real = real;
    }

    @Override
    public String id() {
      return real == null ? DECISIONS : real.id();
    }

    @Override
    public String name() {
      return real == null ? DECISIONS : real.name();
    }

    @Override
    public String namespace() {
      return real == null ? "" : real.namespace();
    }

    @Override
    public @Nullable ModelRules rules() {
      return real == null ? null : real.rules();
    }

    @Override
    public String objections(ModelRules rules) {
      return real == null ? "" : real.objections(rules);
    }

    @Override
    public List<RuleDifference> ruleDifferences() {
      return real == null ? List.of() : real.ruleDifferences();
    }

    @Override
    public List<Decision> decisions() {
      if (real != null) return real.decisions();
      return missingDecisions.stream()
          .map(id -> new Decision(id, id, versionTagOfCalls(id)))
          .toList();
    }

    @Override
    public DecisionOutcome evaluate(String decisionId, EvaluationContext context) {
      List<String> results = environment.decisions().getOrDefault(decisionId, List.of());
      if (real != null && results.isEmpty()) return real.evaluate(decisionId, context);
      int turn = Math.min(evaluations.merge(decisionId, 1, Integer::sum), results.size());
      return new DecisionOutcome.Decided(results.get(turn - 1).getBytes(UTF_8), List.of());
    }
  }
}
