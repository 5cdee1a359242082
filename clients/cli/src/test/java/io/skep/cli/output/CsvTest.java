package io.skep.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {
  private static final Csv STANDARD = new Csv(null);
  private static final Csv GERMAN = new Csv(ZoneId.of("Europe/Berlin"));

  @Test
  void shouldWriteNumbersAndTimesInEachFormat() {
    List<Object> cells =
        List.of(-5L, new BigDecimal("1297.5"), true, Instant.parse("2026-03-31T22:30:00Z"), "a.b");

    assertEquals("-5,1297.5,true,2026-03-31T22:30:00Z,a.b\r\n", STANDARD.line(cells));
    assertEquals("-5;1297,5;WAHR;01.04.2026 00:30:00;a.b\r\n", GERMAN.line(cells));
  }

  @ParameterizedTest
  @ValueSource(strings = {"=1+1", "+cmd", "-cmd", "@SUM(A1)", "\t=1", " =A1", "\uFF1D1", "|calc"})
  void shouldKeepATextFromBeingRunAsAFormula(String text) {
    for (Csv csv : List.of(STANDARD, GERMAN))
      assertEquals("\"'" + text + "\"\r\n", csv.line(List.of(text)));
  }

  @Test
  void shouldHideNoFormulaFromASpreadsheetThatExpectsTheOtherSeparator() {
    List<String> cells = List.of("a;=SUM(1),-2+cmd|x\n @A1", "a;-1,-2");

    assertEquals("\"a;'=SUM(1),-2+cmd|x\n' @A1\",\"a;-1,-2\"\r\n", STANDARD.line(cells));
    assertEquals("\"a;=SUM(1),'-2+cmd|x\n' @A1\";\"a;-1,-2\"\r\n", GERMAN.line(cells));
  }

  @Test
  void shouldKeepTheExponentOfAnExtremeNumber() {
    List<BigDecimal> cells = Stream.of("1e3", "1.5e9999", "-1e-9999").map(BigDecimal::new).toList();

    assertEquals("1000,1.5E+9999,-1E-9999\r\n", STANDARD.line(cells));
    assertEquals("1000;1,5E+9999;-1E-9999\r\n", GERMAN.line(cells));
  }

  @ParameterizedTest
  @ValueSource(strings = {"01067", "1.5", "1E5", "2251799813685249", "2026-03-01", "wahr"})
  void shouldKeepAGermanSpreadsheetFromConvertingAText(String text) {
    assertEquals("\"'" + text + "\"\r\n", GERMAN.line(List.of(text)));
    assertEquals(text + "\r\n", STANDARD.line(List.of(text)));
  }

  @Test
  void shouldNotSendControlCharactersToATerminal() {
    assertEquals("a\\u001b[2J\r\n", STANDARD.line(List.of("a" + (char) 27 + "[2J")));
  }

  @Test
  void shouldWriteAnyOtherTextAsOneCellThatReadsBack() {
    String alphabet = "\",;\n\r\t'aä= 1";
    for (int seed = 1; seed <= 500; seed++) {
      // given
      var random = new SplittableRandom(seed);
      var text = new StringBuilder("x");
      random.ints(seed % 17, 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));

      // when
      String line = (seed % 2 == 0 ? GERMAN : STANDARD).line(List.of(text.toString()));

      // then
      String cell = line.substring(0, line.length() - 2);
      assertTrue(cell.matches("\"([^\"]|\"\")*\"|[^\",;\r\n]*"), "seed " + seed);
      String read =
          cell.startsWith("\"") ? cell.substring(1, cell.length() - 1).replace("\"\"", "\"") : cell;
      assertEquals(text.toString(), read, "seed " + seed);
    }
  }
}
