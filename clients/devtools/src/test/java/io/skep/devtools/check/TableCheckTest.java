package io.skep.devtools.check;

import static io.skep.devtools.check.Findings.check;
import static io.skep.devtools.check.Findings.summary;
import static io.skep.devtools.check.TableText.table;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.check.CheckReport;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableCheckTest {
  private static void assertFinds(Resource table, String expected, String text) {
    CheckReport report = check(table);
    assertEquals(List.of(expected), summary(report), CheckText.of(report));
    assertTrue(report.findings().getFirst().message().contains(text), CheckText.of(report));
  }

  private static void assertSilent(Resource... files) {
    CheckReport report = check(files);
    assertEquals(List.of(), summary(report), CheckText.of(report));
  }

  private static Resource edited(Resource file, String from, String to) {
    String text = new String(file.content(), UTF_8).replace(from, to);
    return new Resource(file.name(), text.getBytes(UTF_8));
  }

  @Test
  void shouldNameTheTableRowAndColumnInsteadOfIds() {
    Resource faulty =
        table(
            "UNIQUE",
            "tier:string => rate:number",
            "\"gold\" => 0.1",
            "\"gold\" => 0.2",
            "silver => 0.05",
            "\"basic\" => \"none\"");

    assertEquals(
        """
        rate.dmn:4: warning: Table 'Rate', row 2: Rows 1 and 2 both match tier = "gold", so the evaluation fails under the hit policy UNIQUE. Change one of them, or use FIRST. [table-overlap]
        rate.dmn:5: warning: Table 'Rate', row 3, column 'tier': silver is read as a variable, which is null unless the caller sets it. For the string, write "silver". [unquoted-string]
        rate.dmn:6: warning: Table 'Rate', row 4, column 'rate': "none" is a string, but the column has numbers. Correct the value or the column's type. [table-value]
        Checked 1 file: no errors, 3 warnings.
        """,
        CheckText.of(check(faulty)));
  }

  @Test
  void shouldJudgeOverlapsByTheHitPolicy() {
    String[] rows = {"<= 10 => 1", ">= 10 => 2"};

    assertFinds(table("UNIQUE", "n => r", rows), "table-overlap r2", "n = 10");
    assertFinds(table("ANY", "n => r", rows), "table-overlap r2", "different outputs");
    assertSilent(table("ANY", "n => r", "<= 10 => 1", ">= 10 => 1.0"));
    for (String policy : List.of("FIRST", "PRIORITY", "COLLECT", "RULE ORDER"))
      assertSilent(table(policy, "n => r", rows));
    assertFinds(
        table("FIRST", "n => r", "> 100 => 1", "> 500 => 2"), "table-overlap r2", "never used");
    // The last row is for null.
    assertSilent(table("FIRST", "n => r", "true, false => 1", "- => 2"));
  }

  @Test
  void shouldNotTreatDependentColumnsAsIndependent() {
    assertSilent(table("UNIQUE", "n | n => r", ">= 0 | < 5 => 1", ">= 5 | - => 2"));
    assertSilent(table("UNIQUE", "n | n > 5 => r", "<= 5 | - => 1", "- | true => 2"));
    assertSilent(table("UNIQUE", "n => r", "< limit => 1", ">= limit => 2"));
  }

  @Test
  void shouldReportOnlyPlausibleGaps() {
    Resource hole = table("UNIQUE", "n => r", "< 100 => 1", "> 100 => 2");
    String[] tiers = {"\"gold\" | - => 1", "\"basic\" | <= 5 => 2", "\"silver\" | > 5 => 2"};

    assertFinds(hole, "table-gap table", "No row matches n = 100,");
    assertFinds(table("FIRST", "t | n => r", tiers), "table-gap table", "t = \"basic\" and n = 6");
    assertFinds(
        table("UNIQUE", "t:string:\"a\",\"b\" => r", "\"a\" => 1"), "table-gap table", "t = \"b\"");
    assertSilent(
        edited(
            hole, "</output>", "<defaultOutputEntry><text>0</text></defaultOutputEntry></output>"));
    assertSilent(table("UNIQUE", "n => r", "[0..9] => 1", "[10..20] => 2"));
    assertSilent(table("UNIQUE", "n => r", "<= 0.25 => 1", ">= 0.26 => 2"));
    assertSilent(table("UNIQUE", "code => r", "200 => 1", "404 => 2"));
    assertSilent(table("UNIQUE", "a | b => r", "\"US\" | \"TX\" => 1", "\"DE\" | \"BY\" => 2"));
    assertSilent(table("COLLECT", "n => r", "< 100 => 1", "> 100 => 2"));
  }

  @Test
  void shouldReportValuesThatDoNotFitTheirColumn() {
    assertFinds(table("FIRST", "n:number => r", "\"5\" => 1"), "table-value c1_1", "is a string");
    assertFinds(table("COLLECT+SUM", "n => r", "1 => \"2\""), "table-value c1_2", "SUM needs");
    assertFinds(table("COLLECT", "n => r", "[9..1] => 1"), "table-value c1_1", "is empty");
    assertFinds(
        table("PRIORITY", "n => r:string:\"high\",\"low\"", "- => \"hihg\""),
        "table-value c1_2",
        "not among");
    assertFinds(
        table("FIRST", "due => r", "< date(\"2030-01-01\") => 1"),
        "table-value table",
        "date(due)");
    assertSilent(table("FIRST", "date(due) => r", "< date(\"2030-01-01\") => 1"));
    assertSilent(table("FIRST", "n => r:string", "1 => \"a\"", "2 => {a: 1}", "3 => 3"));
    // New columns have this type, and the engine ignores it.
    assertSilent(table("UNIQUE", "n:string => r:string", "< 5 => true", ">= 5 => false"));
  }

  @Test
  void shouldDistinguishBareWordsFromVariables() {
    String header = "n => role:string";
    Resource bare = table("FIRST", header, "1 => \"clerk\"", "2 => director");

    assertFinds(bare, "unquoted-string c2_2", "write \"director\"");
    assertFinds(table("FIRST", "n => r", "1 => True"), "unquoted-string c1_2", "write true");
    assertSilent(table("FIRST", header, "1 => \"clerk\"", "2 => teamLead"));
    assertSilent(table("FIRST", header, "1 => owner", "2 => deputy"));
    assertSilent(edited(bare, "</decision>", "</decision><inputData id='i' name='director'/>"));
    assertSilent(
        bare, Sketch.of("s>a>e").with("a", "scriptTask", Sketch.script("1", "director")).file("p"));
  }

  @Test
  void shouldNameTheCellOfASyntaxError() {
    Resource broken = table("FIRST", "n => r", "1 => 1", "> => 2");
    String text =
        "Table 'Rate', row 2, column 'n': failed to parse expression '>': a value is missing after '>'";

    assertFinds(broken, "deployment c2_1", text);
    assertFinds(edited(broken, " id='c2_1'", ""), "deployment r2", text);
    assertFinds(table("FIRST", "n => r", "1 => "), "deployment c1_2", "row 1, column 'r': Must");
  }

  @Test
  void shouldLimitTheFindingsAndSayWhenATableIsTooLarge() {
    String[] same = IntStream.range(0, 50).mapToObj(i -> "1 => " + i).toArray(String[]::new);
    String[] many = IntStream.range(0, 6_000).mapToObj(i -> i + " => 1").toArray(String[]::new);

    CheckReport repeated = check(table("UNIQUE", "n => r", same));
    CheckReport large = check(table("UNIQUE", "n => r", many));
    CheckReport usual =
        check(table("UNIQUE", "n => r", List.of(many).subList(0, 1_000).toArray(String[]::new)));

    assertEquals(20, repeated.warnings());
    assertTrue(repeated.findings().getLast().message().endsWith("29 more of this kind."));
    assertFalse(large.searches().getFirst().isComplete());
    assertTrue(CheckText.of(large).contains("table 'Rate' is too large"), CheckText.of(large));
    assertEquals(List.of(), usual.searches());
  }
}
