package io.skep.adapter.bpmn;

import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static io.skep.domain.engine.ModelRules.RELEASE_0_5;
import static io.skep.domain.engine.ModelRules.RELEASE_0_6;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.Mapping;
import io.skep.adapter.bpmn.feel.Scope;
import io.skep.domain.Seeds;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.RuleEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleEffectsTest {
  private static final String HALF = "=duration(\"P1D\") * 0.5";

  private final ProcessReader reader = new ResourceReader();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          output | o.net < d; o.gross < o.net * 1.19       | MISSED_MAPPING | write 'net' alone
          output | o.a.net < d; o.gross < o.a.net * 2      | MISSED_MAPPING | repeat the source
          output | o.net < d; o.n < count(get entries(o))  | MISSED_MAPPING | above it sets 'o.net'
          input  | o.net < o.net / 2; o.gross < o.net * 2 | MISSED_MAPPING | from before the mappings
          input  | o.net < d; o.gross < o.net * 2          | OUTER_VALUE    | from before the mappings
          output | o.now < o.next; o.previous < o.now      | OUTER_VALUE    | move this mapping above
          output | o.net < d; o.saved < o.net - d          | OUTER_VALUE    | from before the mappings
          output | a.b < 1; x < 2; a.c < x                 | OUTER_VALUE    | put that mapping first
          output | a.b < 1; x < a.c; a.c < 2               | CHANGED_VALUE  | ignore the mapping to 'a.c'
          output | a.d.b < 1; a.b < d.e                    | CHANGED_VALUE  | look for a variable 'd'
          input  | o.id < 1; o.name < o.title              | CORRECTED      | hides the variable 'o'
          """)
  void shouldClassifyAMappingThatReadsAnotherValue(
      String direction, String mappings, RuleEffect.Kind kind, String text) {
    Resource file = task(mappings(direction, mappings));

    List<RuleEffect> found = reader.ruleEffects(file, RELEASE_0_4, RELEASE_0_5);

    assertEquals(List.of(kind), found.stream().map(RuleEffect::kind).toList());
    assertTrue(found.getFirst().text().contains(text), found::toString);
    assertEquals(found, reader.ruleEffects(file, RELEASE_0_6, RELEASE_0_4));
    assertEquals(List.of(), reader.ruleEffects(file, RELEASE_0_5, RELEASE_0_6));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "o.net < d; o.gross < net * 1.19",
        "o.previous < o.now; o.now < o.next",
        "o.net < d; o.count < o.count + 1",
        "o.net < d; gross < o.net * 1.19",
        "x < 2; a.b < 1; a.c < x",
        "o.id < o.id; o.label < string(o.id)",
        "o.net < d; o.all < for o in list return o.net",
        "o < d; o.gross < o.net * 1.19"
      })
  void shouldAcceptMappingsThatGiveTheSameUnderAllRules(String mappings) {
    assertEquals(List.of(), all(task(mappings("output", mappings))));
  }

  @Test
  void shouldFindEveryDifferenceInGeneratedMappings() {
    List<String> places = List.of("a.b", "a.c", "a.d.e", "a.d.b", "x", "z.b", "z.c");
    List<String> sources = List.of("a.b", "a.c", "a.d.e", "x", "z.b", "b", "c", "d.e", "1", "2");
    String variables =
        "{'a':{'b':10,'c':11,'d':{'e':12}},'x':13,'z':{'b':14},'b':15,'c':16,'d':{'e':17}}";
    Seeds.of(
        Integer.getInteger("seeds", 500),
        random -> {
          // given
          var lines = new ArrayList<String>();
          var mappings = new ArrayList<Mapping>();
          for (int count = random.nextInt(2, 5); count > 0; count--) {
            String target = places.get(random.nextInt(places.size()));
            String source = sources.get(random.nextInt(sources.size())) + " + " + 100 * count;
            lines.add(target + " < " + source);
            mappings.add(new Mapping(List.of(target.split("\\.")), Feel.parse(source)));
          }
          boolean areOutputs = random.nextBoolean();
          Expression together = areOutputs ? Feel.outputs(mappings) : Feel.inputs(mappings);
          String text = String.join("; ", lines);

          // when
          var found = all(task(mappings(areOutputs ? "output" : "input", text)));

          // then
          if (found.isEmpty())
            assertEquals(
                value(together, variables, RELEASE_0_4),
                value(together, variables, RELEASE_0_5),
                text);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          duration("P1D") * 0.5                     | {}          | gives "PT0S" under the rules of 0.4 and 0.5, and "PT12H"
          now() + duration("P1D") * 0.5             | {}          | has a part that gives "PT0S"
          x + string(100 / 0.01)                    | {'x':'a'}   | "1.00E+4"
          {id: 12345678901234567890, x: x}          | {'x':1}     | -6101065172474983726
          x * duration("PT1H")                      | {'x':1.5}   | multiplies a duration
          duration(x) * 1.5                         | {'x':'P1D'} | multiplies a duration
          duration(x) / duration("PT1H")            | {'x':'PT90M'}      | divides by a duration
          (date(x) - date("2020-01-01")) / 2        | {'x':'2020-03-01'} | overflows
          now() - date(x)                           | {'x':'2020-03-01'} | give null
          date and time(x) - today()                | {'x':'2020-03-01T10:00:00Z'} | give null
          (date and time(x) - date and time(y)) / 2 | {'x':'2020-03-01T10:00:00Z','y':'2020-01-01T10:00:00Z'} | overflows
          -duration(x)                              | {'x':'PT1H'}       | negates a duration
          substring(x, 0, 2)                        | {'x':'abc'}        | positions start at 1
          list contains(x, {a: 1})                  | {'x':[{'a':1}]}    | looks for an object
          x in [[1..3], [4..6]]                     | {'x':5}            | list of ranges
          matches(x, "ärger", "i")                  | {'x':'ÄRGER'}      | ignores case
          x in (true)                               | {'x':false}        | tests for 'true'
          x + "\\u00e4"                             | {'x':'a'}          | Unicode escape
          123456789012345678901234567890            | {}                 | and an error under
          floor(n: x, scale: 1)                     | {'x':1.25}         | the parameter 'scale'
          """)
  void shouldFindAnExpressionThatIsCorrected(String text, String variables, String message) {
    Expression expression = reader.readExpression("=" + text);
    assertNotEquals(
        value(expression, variables, RELEASE_0_5), value(expression, variables, RELEASE_0_6));

    List<RuleEffect> found = all(script(text));

    assertEquals(1, found.size(), found::toString);
    assertTrue(found.getFirst().text().contains(message), found::toString);
    assertTrue(found.getFirst().isWrongUnder(RELEASE_0_5));
    assertEquals(List.of(), reader.ruleEffects(script(text), RELEASE_0_4, RELEASE_0_5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "duration(\"P1D\") * 2",
        "duration(x) * 2",
        "duration(\"PT1M\") * count(items)",
        "duration(\"PT1S\") * 2 ** attempt",
        "duration(\"P1D\") / 1.5",
        "(date(a) - date(b)) / duration(\"P1D\")",
        "amount * 0.5 / 3",
        "1 / 3",
        "x > 12345678901234567890",
        "string(amount)",
        "substring(name, 1, 2)",
        "list contains(tags, \"vip\")",
        "x in [\"a\", \"b\"]",
        "x in (? > 3 and ? < 7)",
        "matches(x, \"error\", \"i\")",
        "uuid() + string(random number())"
      })
  void shouldAcceptAnExpressionThatIsRightForOrdinaryValues(String text) {
    assertEquals(List.of(), all(script(text)));
  }

  @Test
  void shouldStopEvaluatingConstantsThatTakeTooLongAndSaySo() {
    String slow =
        "<zeebe:input source='=some a in 1..9999, b in 1..9999 satisfies a > b + 9999' target='x'/>";
    String later = "<zeebe:input source='=x * duration(\"P1D\")' target='y'/>";

    List<RuleEffect> found =
        all(task("<zeebe:ioMapping>" + slow.repeat(200) + later + "</zeebe:ioMapping>"));

    assertEquals(2, found.size(), found::toString);
    assertTrue(found.get(0).text().contains("were not compared"), found::toString);
    assertTrue(found.get(1).text().contains("multiplies a duration"), found::toString);
  }

  @Test
  void shouldExamineEachPlaceThatHasAnExpression() {
    String header =
        "<zeebe:taskHeaders><zeebe:header key='errorExpression' value='%s'/></zeebe:taskHeaders>"
            .formatted(HALF.substring(1));
    String webhook =
        "<zeebe:properties><zeebe:property name='inbound.type' value='%s'/><zeebe:property name='resultExpression' value='%s'/></zeebe:properties>";
    Resource file =
        process(
            timer("intermediateCatchEvent", "wait", HALF)
                + element("serviceTask", "rest", type("io.camunda:http-json:1") + header)
                + element("serviceTask", "kafka", type("io.camunda:connector-kafka:1") + header)
                + element("startEvent", "hook", webhook.formatted("io.camunda:webhook:1", HALF))
                + element("startEvent", "poll", webhook.formatted("io.camunda:polling:1", HALF))
                + element("userTask", "due", "<zeebe:taskSchedule dueDate='" + HALF + "'/>")
                + element("task", "ignored", mappings("output", "x < " + HALF.substring(1)))
                + "<subProcess id='sub'><receiveTask id='receive' messageRef='m'/></subProcess>");

    assertEquals(
        List.of("wait", "rest", "hook", "due", "receive"),
        reader.ruleEffects(file, RELEASE_0_5, RELEASE_0_6).stream()
            .map(RuleEffect::elementId)
            .toList());
  }

  @Test
  void shouldFindConnectorsAndTenantVariablesOnlyAgainstTheRulesOf04() {
    String webhook =
        "<zeebe:properties><zeebe:property name='inbound.type' value='io.camunda:webhook:1'/><zeebe:property name='inbound.auth.type' value='JWT'/><zeebe:property name='inbound.auth.jwt.requireExpiry' value='%s'/></zeebe:properties>";
    Resource file =
        process(
            timer("startEvent", "start", "=camunda.vars.env.cycle")
                + element("startEvent", "hook", webhook.formatted(""))
                + element("startEvent", "lenient", webhook.formatted("false"))
                + timer("startEvent", "global", "=camunda.vars.cluster.cycle")
                + timer("intermediateCatchEvent", "wait", "=camunda.vars.env.cycle")
                + element("serviceTask", "rest", type("io.camunda:http-json:1"))
                + element("serviceTask", "kafka", type("io.camunda:connector-kafka:1")));

    assertEquals(
        List.of(
            "start TENANT_VARIABLES_WITHOUT_INSTANCE",
            "hook CONNECTOR_FAILURE_RULE",
            "rest CONNECTOR_FAILURE_RULE"),
        all(file).stream().map(each -> each.elementId() + " " + each.feature()).toList());
    assertEquals(List.of(), reader.ruleEffects(file, RELEASE_0_5, RELEASE_0_6));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          sum(?) < limit                          | [1,2,3]     | true
          not(all(?))                             | [true,true] | true
          "vip" in ?                              | ['vip']     | true
          not(true)                               | false       | true
          [{a: 1}]                                | {'a':1}     | true
          sum(list: ?) < 10                       | [1,2,3]     | false
          count(?) > 1                            | [1,2,3]     | false
          list contains(?, "a")                   | ['a']       | false
          starts with(?, "a")                     | 'a'         | false
          true                                    | false       | false
          "a", "b"                                | 'a'         | false
          [1..5]                                  | 3           | false
          """)
  void shouldFindACellExactlyIfItsResultDiffers(String cell, String input, boolean differs) {
    Resource file =
        decisions(
            "<decision id='d' name='d'><decisionTable><input><inputExpression><text>x</text></inputExpression></input><output name='o'/><rule><inputEntry><text><![CDATA[%s]]></text></inputEntry><outputEntry><text>1</text></outputEntry></rule></decisionTable></decision>"
                .formatted(cell));
    String variables = "{'limit':10,'x':" + input + "}";

    assertEquals(
        differs,
        !decide(file, variables, RELEASE_0_5).equals(decide(file, variables, RELEASE_0_6)));
    assertEquals(differs ? 1 : 0, all(file).size(), () -> all(file).toString());
  }

  @Test
  void shouldReportTablesAndKnowledgeModelsForTheirDecisions() {
    String rule =
        "<rule><inputEntry><text>-</text></inputEntry><outputEntry><text>%s</text></outputEntry></rule>";
    Resource file =
        decisions(
            """
            <businessKnowledgeModel id='half' name='half'><encapsulatedLogic><formalParameter name='n'/>
              <literalExpression><text>duration("P1D") * n</text></literalExpression>
            </encapsulatedLogic></businessKnowledgeModel>
            <decision id='caller' name='caller'>
              <knowledgeRequirement><requiredKnowledge href='#half'/></knowledgeRequirement>
              <literalExpression><text>half(0.5)</text></literalExpression>
            </decision>
            <decision id='plain' name='plain'><literalExpression><text>1 + 1</text></literalExpression></decision>
            <decision id='tenant' name='tenant'><literalExpression><text>camunda.vars.tenant.rate</text></literalExpression></decision>
            <decision id='ranked' name='ranked'><decisionTable hitPolicy='PRIORITY'>
              <input><inputExpression><text>1</text></inputExpression></input>
              <output name='ok'><outputValues><text>false,true</text></outputValues></output>%s
            </decisionTable></decision>
            """
                .formatted(rule.formatted("true") + rule.formatted("false")));

    assertEquals(
        List.of(
            "caller STANDARD_EXPRESSIONS",
            "tenant TENANT_VARIABLES_WITHOUT_INSTANCE",
            "ranked STANDARD_DECISIONS"),
        all(file).stream().map(each -> each.definitionId() + " " + each.feature()).toList());
  }

  @Test
  void shouldFindNothingInAFileThatCannotBeRead() {
    for (String name : List.of("a.bpmn", "a.dmn", "a.form"))
      assertEquals(List.of(), all(new Resource(name, "<definitions".getBytes(UTF_8))));
  }

  private List<RuleEffect> all(Resource file) {
    return reader.ruleEffects(file, RELEASE_0_4, RELEASE_0_6);
  }

  private static Scope scope(String variables, ModelRules rules) {
    return Scope.of(variables.replace('\'', '"')).logic(rules.number());
  }

  private static String value(Expression expression, String variables, ModelRules rules) {
    return expression.evaluate(scope(variables, rules)) instanceof Evaluation.Value value
        ? new String(value.json(), UTF_8)
        : "failure";
  }

  private String decide(Resource file, String variables, ModelRules rules) {
    var model = ((ProcessReader.Decisions) reader.read(file.name(), file.content())).model();
    return model.evaluate("d", scope(variables, rules)) instanceof DecisionOutcome.Decided decided
        ? new String(decided.output(), UTF_8)
        : "failure";
  }

  /// @param lines of the form `target < source; target < source`
  private static String mappings(String direction, String lines) {
    return List.of(lines.split("; ")).stream()
        .map(line -> line.split(" < ", 2))
        .map(each -> "<zeebe:%s target='%s' source='=%s'/>".formatted(direction, each[0], each[1]))
        .collect(Collectors.joining("", "<zeebe:ioMapping>", "</zeebe:ioMapping>"));
  }

  private static Resource task(String extensions) {
    return process(element("serviceTask", "task", extensions));
  }

  private static Resource script(String expression) {
    return process(
        element(
            "scriptTask",
            "task",
            "<zeebe:script expression='=%s' resultVariable='r'/>"
                .formatted(expression.replace("<", "&lt;"))));
  }

  private static String type(String jobType) {
    return "<zeebe:taskDefinition type='%s'/>".formatted(jobType);
  }

  private static String element(String tag, String id, String extensions) {
    return "<%s id='%s'><extensionElements>%s</extensionElements></%1$s>"
        .formatted(tag, id, extensions);
  }

  private static String timer(String tag, String id, String time) {
    return "<%s id='%s'><timerEventDefinition><timeCycle>%s</timeCycle></timerEventDefinition></%1$s>"
        .formatted(tag, id, time);
  }

  private static Resource process(String content) {
    return new Resource(
        "p.bpmn",
        """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:zeebe='http://camunda.org/schema/zeebe/1.0'>
          <process id='p' isExecutable='true'>%s</process>
          <message id='m' name='m'><extensionElements><zeebe:subscription correlationKey='=string(100 / 0.01)'/></extensionElements></message>
        </definitions>
        """
            .formatted(content)
            .getBytes(UTF_8));
  }

  private static Resource decisions(String content) {
    return new Resource(
        "r.dmn",
        "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='r' name='r' namespace='t'>%s</definitions>"
            .formatted(content)
            .getBytes(UTF_8));
  }
}
