package io.skep.adapter.bpmn.decision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.Scope;
import io.skep.domain.Seeds;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Compares the results and matched rules of random tables with those of Apache KIE. Each seed
/// draws one table for each hit policy and aggregator. `-Dseeds=` sets the number of seeds.
///
/// The manual lists the differences that [Comparison#knownDifference] allows.
class TablesAgainstKieTest {
  private static final int INPUTS_PER_TABLE = 20;

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void shouldDecideAsKieDoes() {
    // when
    Seeds.of(Integer.getInteger("seeds", 6), this::compareFile);

    // then
    System.out.println("Evaluations of tables: " + counts);
    assertTrue(counts.get("same") > counts.values().stream().mapToInt(n -> n).sum() / 2);
  }

  private void compareFile(SplittableRandom random) {
    List<DrawnTable> tables =
        DrawnTable.POLICIES.stream().map(policy -> DrawnTable.draw(policy, random)).toList();
    String file = fileOf(tables);
    DecisionModel skep = DmnText.read(file);
    assertEquals("", skep.objections());
    var kie = new KieTables(file);
    var unknown = new ArrayList<Comparison>();

    for (int i = 0; i < tables.size(); i++) {
      for (int j = 0; j < INPUTS_PER_TABLE; j++) {
        Map<String, Object> variables = DrawnTable.drawVariables(random);
        var comparison =
            new Comparison(
                tables.get(i),
                variables,
                skep.evaluate("table" + i, Scope.of(KieTables.json(variables))),
                kie.evaluate("table" + i, variables));
        String verdict = comparison.isSame() ? "same" : comparison.knownDifference();
        if (verdict == null) unknown.add(comparison);
        else counts.merge(verdict, 1, Integer::sum);
      }
    }
    assertEquals(List.of(), unknown);
  }

  /// KIE needs a declaration of each variable that a decision reads.
  private static String fileOf(List<DrawnTable> tables) {
    var elements = new ArrayList<String>();
    for (String name : DrawnTable.VARIABLES)
      elements.add(
          "<inputData id='%s' name='%1$s'><variable name='%1$s'/></inputData>".formatted(name));
    String requirements =
        DrawnTable.VARIABLES.stream()
            .map(
                "<informationRequirement><requiredInput href='#%s'/></informationRequirement>"
                    ::formatted)
            .collect(joining());
    for (int i = 0; i < tables.size(); i++)
      elements.add(
          "<decision id='table%d' name='table%1$d'><variable name='table%1$d'/>%2$s%3$s</decision>"
              .formatted(i, requirements, tables.get(i).xml()));
    return DmnText.file(elements.toArray(String[]::new));
  }

  private record Comparison(
      DrawnTable table, Map<String, Object> variables, DecisionOutcome skep, KieTables.Result kie) {

    boolean isSame() {
      if (!matches().equals(kieMatches())) return false;
      if (skep instanceof DecisionOutcome.Failed) return !kie.errors().isEmpty();
      return result().equals(kie.json());
    }

    private String result() {
      return DmnText.textOf(skep);
    }

    private List<MatchedRule> matchedRules() {
      return skep.evaluated().getFirst().matchedRules();
    }

    private List<Integer> matches() {
      return matchedRules().stream().map(MatchedRule::index).toList();
    }

    /// Like Camunda, Skep records only the rule that counts for `FIRST`.
    private List<Integer> kieMatches() {
      return table.policy().equals("FIRST")
          ? kie.matches().stream().limit(1).toList()
          : kie.matches();
    }

    /// The values of the matched rules, each as the JSON of its outputs.
    private List<String> rows() {
      return matchedRules().stream()
          .map(
              rule ->
                  rule.outputs().stream()
                      .map(output -> new String(output.value(), UTF_8))
                      .collect(joining("|")))
          .toList();
    }

    /// The name of the difference; `null` if it is not a known one.
    String knownDifference() {
      if (!matches().equals(kieMatches())) return knownDifferenceOfRules();
      boolean hasSucceeded = skep instanceof DecisionOutcome.Decided;
      if (hasSucceeded && kie.errors().contains("does not return a boolean result: 'null'"))
        return "condition that is null";
      if (matches().isEmpty()) return hasSucceeded ? knownDifferenceWithoutMatch() : null;
      if (!hasSucceeded
          && List.of("SUM", "MIN", "MAX").contains(table.policy())
          && rows().contains("null")
          && kie.json().equals("null")) return "aggregate of null";
      if (hasSucceeded && kie.errors().contains("does not match list of allowed values"))
        return "output outside its list";
      if (table.policy().equals("COUNT")
          && result().equals("" + matches().size())
          && rows().stream().distinct().count() < matches().size()) return "COUNT of equal outputs";
      return null;
    }

    private String knownDifferenceWithoutMatch() {
      long defaults = table.outputs().stream().filter(each -> each.fallback() != null).count();
      if (defaults == table.outputs().size())
        return result().contains("\":null") && kie.errors().contains("NullPointerException")
            ? "default that is null"
            : null;
      String ofKie = Map.of("COLLECT", "[]", "COUNT", "0").getOrDefault(table.policy(), "null");
      if (!kie.json().equals(ofKie)) return null;
      if (defaults > 0) return result().startsWith("{") ? "defaults of some outputs" : null;
      return result().equals("null") ? "COLLECT without a match" : null;
    }

    /// Each rule that only one engine matches must have an entry that explains it.
    private String knownDifferenceOfRules() {
      String reason = null;
      for (int number = 1; number <= table.rules().size(); number++) {
        if (matches().contains(number) == kieMatches().contains(number)) continue;
        reason = knownDifferenceOf(table.rules().get(number - 1), matches().contains(number));
        if (reason == null || table.policy().equals("FIRST")) break;
      }
      return reason;
    }

    private String knownDifferenceOf(DrawnTable.Rule rule, boolean matchesInSkep) {
      for (int i = 0; i < rule.inputs().size(); i++) {
        String entry = rule.inputs().get(i);
        DrawnTable.Input input = table.inputs().get(i);
        if (entry.contains(input.variable + " != null")) return "condition without ?";
        boolean hasNull =
            variables.get(input.variable) == null
                || (entry.matches(".*[<>]=? m\\b.*") && variables.get("m") == null);
        if (!matchesInSkep && hasNull && entry.matches("not\\(.*([<>]|\\.\\.|contains).*"))
          return "negated comparison with null";
      }
      return null;
    }

    @Override
    public String toString() {
      return "Skep: %s %s, KIE: %s, variables: %s, table: %s"
          .formatted(result(), matches(), kie, variables, table);
    }
  }
}
