package io.skep.adapter.bpmn.feel.comparison;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Generates expressions from templates, in which `#type` stands for an expression of that type.
final class Terms {
  /// The variables that the expressions read.
  static final String VARIABLES =
      """
      {"amount":25000000.0,"rate":0.19,"id":12345678901234567890,"name":"Zoë 😀","none":[],
       "prices":[30,12.5,30.0],"tags":["a","_","Ä"],"order":{"a":1.0,"b":"a"},
       "lines":[{"a":1,"b":"a"},{"b":"😀","a":2.5},{"a":1.0,"b":"a"}]}
      """;

  /// Each line has a type, and templates that are separated by semicolons. A table cell is written
  /// as `input :: unary tests`.
  private static final Map<String, List<String>> FORMS =
      parse(
          """
          number: #number + #number; #number - #number; #number * #number; #number / #number; -#number
          number: #number ** #small; #number ** 0.5; abs(#number); modulo(#number, #number)
          number: floor(#number); ceiling(#number); floor(#number, #small); ceiling(#number, #small)
          number: decimal(#number, #small); round up(#number, #small); round down(#number, #small)
          number: round half up(#number, #small); round half down(n: #number, scale: #small)
          number: sqrt(#number); log(#number); exp(#small); number(string(#number))
          number: sum(#numbers); product(#numbers); mean(#numbers); median(#numbers); stddev(#numbers)
          number: min(#numbers); max(#number, #number); count(#list); #numbers[#position]
          number: string length(#string); #days / #days; #months / #months; #context.a
          number: #date.weekday; #date.day; #zoned.hour; #local.month; #time.minute
          number: #days.days; #days.hours; #days.minutes; #days.seconds; #months.years; #months.months
          number: day of year(#date); week of year(#date); if #boolean then #number else #number
          string: #string + #string; substring(#string, #position); substring(#string, #position, #small)
          string: upper case(#string); lower case(#string); substring before(#string, #letter)
          string: substring after(#string, #letter); replace(#string, #pattern, "<$0>")
          string: replace(#string, #pattern, #letter, "i"); string join(#strings, #letter)
          string: string(#number); string(#date); string(#time); string(#offset); string(#local)
          string: string(#zoned); string(#days); string(#months); string(#boolean)
          string: day of week(#date); month of year(#zoned); min(#strings); max(#strings)
          string: #strings[#position]; get value(#context, "b")
          boolean: #boolean and #boolean; #boolean or #boolean; not(#boolean); all(#booleans); any(#booleans)
          boolean: #number = #number; #number != #number; #number < #number; #number >= #number
          boolean: #string = #string; #string < #string; #date <= #date; #zoned = #zoned; #zoned > #zoned
          boolean: #local < #local; #time < #time; #offset = #offset; #offset < #offset
          boolean: #days = #days; #days < #days; #months = #months; #months > #months
          boolean: #list = #list; #context = #context; #number between #number and #number
          boolean: #number in [#number..#number); #date in (#date..#date]; #number in (< #number, #number)
          boolean: #number in #numbers; #string in #strings; #context in #contexts
          boolean: #small in [[#small..#small], [#small..#small]]
          boolean: list contains(#numbers, #number); list contains(#contexts, #context)
          boolean: list contains([#zoned, #zoned], #zoned); list contains([#contexts], #contexts)
          boolean: contains(#string, #letter); starts with(#string, #letter); ends with(#string, #letter)
          boolean: matches(#string, #pattern); matches(#string, #pattern, "i"); odd(#number); even(#number)
          boolean: some x in #numbers satisfies x > #small; every x in #numbers satisfies x > #small
          boolean: before(#number, [-1..2)); includes((-1..2], #small); overlaps([0..2), [#small..9])
          boolean: #any instance of number; #any instance of string; #any = null
          days: #days + #days; #days - #days; #days * #number; #number * #days; #days / #number; abs(#days)
          days: #date - #date; #zoned - #zoned; #local - #local; #time - #time; #offset - #offset
          days: #zoned - #date; #date - #zoned; duration(string(#days)); #zoned.time offset; -#days
          months: #months + #months; #months - #months; #months * #number; #number * #months
          months: #months / #number; abs(#months); years and months duration(#date, #date)
          months: years and months duration(#zoned, #local); duration(string(#months))
          date: #date + #days; #days + #date; #date - #days; #date + #months; #months + #date; #date - #months
          date: date(#zoned); date(#local); date(2028, #small, 29); date(string(#date))
          local: #local + #days; #days + #local; #local - #days; #local + #months; #local - #months
          local: date and time(#date, #time); date and time(string(#local))
          zoned: #zoned + #days; #days + #zoned; #zoned - #days; #months + #zoned; #zoned - #months
          zoned: date and time(#date, #offset); date and time(string(#zoned))
          time: #time + #days; #days + #time; #time - #days; time(#local); time(#small, 30, 1.5)
          offset: #offset + #days; #offset - #days; time(10, #small, 0, duration("-PT5H30M"))
          numbers: [#number]; [#number, #number, #number]; append(#numbers, #number)
          numbers: concatenate(#numbers, #numbers); union(#numbers, #numbers); distinct values(#numbers)
          numbers: sublist(#numbers, #position); sublist(#numbers, #position, #small); reverse(#numbers)
          numbers: remove(#numbers, #position); insert before(#numbers, #position, #number)
          numbers: index of(#numbers, #number); index of(#contexts, #context); mode(#numbers)
          numbers: flatten([#numbers, [#numbers]]); sort(#numbers, function(x, y) x > y)
          numbers: #numbers[item > #small]; #contexts.a; for x in #numbers return x * #small
          numbers: for i in #small..#small return i; for x in #numbers, y in #numbers return x - y
          strings: [#string, #string]; split(#string, #pattern); #strings[item != #letter]
          strings: distinct values(#strings); sort(#strings, function(x, y) x < y); #contexts.b
          booleans: [#boolean, #boolean]; for x in #numbers return x > #small
          context: {a: #number, b: #string}; {b: #letter, a: #small}; {a: #small, b: "a", c: a + 1}
          context: context put(#context, "a", #number); context merge([#context, {c: #string}])
          context: context(get entries(#context)); #contexts[#position]
          contexts: [#context, #context]; #contexts[a > #small]; distinct values(#contexts)
          contexts: union(#contexts, #contexts); append(#contexts, #context)
          list: #numbers; #strings; #contexts
          any: #number; #string; #boolean; #days; #date; #list; #context
          cell: #number :: < #number, #number; #number :: not(#small, > #number); #number :: ]#small..#number]
          cell: #number :: ? * 2 > #number; #number :: max(?, #small) = ?; #number :: list contains([?, 1], #small)
          cell: #numbers :: sum(?) < #number; #numbers :: not(min(?) > #small); #numbers :: mean(?) >= median(?)
          cell: #numbers :: count(concatenate(?, ?)) > #small; #numbers :: count(union(?, [1])) > #small
          cell: #numbers :: count(?[item > #small]) > 1; #booleans :: all(?); #booleans :: not(any(?))
          cell: #boolean :: not(true); #boolean :: true, null; #boolean :: false
          cell: #string :: #letter, #letter; #string :: not(#letter); #string :: >= #string; #string :: #strings
          cell: #date :: [#date..#date]; #zoned :: <= #zoned; #days :: > #days; #context :: #contexts
          """);

  /// The literals and variables of the types that have only a few.
  private static final Map<String, List<String>> LEAVES =
      parse(
          """
          number: amount; rate; id; 0; 1; 1.0; 0.5; 2.50; 100; 0.001; 4294967297; 1798761601750
          small: 0; 1; 2; 3; 5; (-1); (-2)
          position: 1; 1; 2; 3; 7; (-1); (-2); 0
          letter: "a"; "b"; "_"; "Ä"; "ä"; "😀"; " "; "～"
          pattern: "a"; "ä"; "[a-zä]+"; "."; "😀"; "^.b"; "É|ж"; "[^a]"; " +"; "\\\\d"; "\\\\w"
          boolean: true; false
          numbers: prices; none; [1, 1.0, 2]; [3, 1, 2, 5]
          strings: tags; none; ["b", "a", "b"]; ["😀", "～"]
          booleans: [true, true]; [true, false]; [false]; none
          context: order; {a: 1, b: "a"}; {b: "😀", a: 2.50}
          contexts: lines; none; [{a: 1, b: "a"}, {a: 2, b: "b"}]
          zone: Z; Z; +01:00; +02:00; -05:30; @Europe/Berlin; @America/New_York
          clock: 00:00:00; 01:30:00; 02:30:00; 09:00:00; 10:00:00; 11:00:00; 23:59:59; 10:00:00.25
          day: 2027-01-31; 2027-03-27; 2027-03-28; 2027-10-31; 2028-02-29; 2027-12-31
          piece: a; b; A; ä; Ä; é; ß; Ж; 😀; 𝒜; ～; _; 1; \\u00e4; \\"; \\n
          """);

  private static final Pattern PLACEHOLDER = Pattern.compile("#([a-z]+)");
  private static final List<String> ROOTS = new ArrayList<>();

  static {
    FORMS.forEach((type, forms) -> forms.forEach(_ -> ROOTS.add(type)));
  }

  private final SplittableRandom random;

  private Terms(SplittableRandom random) {
    this.random = random;
  }

  /// Draws an expression of up to three levels. All templates are equally likely at its root.
  static Term draw(SplittableRandom random) {
    var terms = new Terms(random);
    return terms.compound(terms.pick(ROOTS), 1 + random.nextInt(3));
  }

  private static Map<String, List<String>> parse(String lines) {
    var byType = new LinkedHashMap<String, List<String>>();
    for (String line : lines.lines().toList()) {
      String[] parts = line.split(": ", 2);
      byType
          .computeIfAbsent(parts[0], _ -> new ArrayList<>())
          .addAll(List.of(parts[1].split("; ")));
    }
    return byType;
  }

  private Term compound(String type, int depth) {
    String form = pick(FORMS.get(type));
    var operands = new ArrayList<Term>();
    String text =
        PLACEHOLDER
            .matcher(form)
            .replaceAll(
                placeholder -> {
                  Term operand = term(placeholder.group(1), depth - 1);
                  operands.add(operand);
                  boolean isAtom = operand.operands().isEmpty();
                  return Matcher.quoteReplacement(
                      isAtom ? operand.text() : "(" + operand.text() + ")");
                });
    return new Term(form, text, operands);
  }

  private Term term(String type, int depth) {
    if (type.equals("list") || type.equals("any"))
      return term(pick(FORMS.get(type)).substring(1), depth);
    if (depth > 0 && FORMS.containsKey(type) && random.nextInt(3) > 0) return compound(type, depth);
    return new Term(type, literal(type), List.of());
  }

  private String literal(String type) {
    return switch (type) {
      case "number" -> random.nextBoolean() ? leaf(type) : number();
      case "string" -> random.nextInt(8) == 0 ? "name" : string();
      case "date" -> "date(\"%s\")".formatted(day());
      case "time" -> "time(\"%s\")".formatted(leaf("clock"));
      case "offset" ->
          "time(\"%s%s\")".formatted(leaf("clock"), pick(LEAVES.get("zone").subList(0, 5)));
      case "local" -> "date and time(\"%sT%s\")".formatted(day(), leaf("clock"));
      case "zoned" -> "date and time(\"%sT%s%s\")".formatted(day(), leaf("clock"), leaf("zone"));
      case "days" -> "duration(\"%sP%s\")".formatted(sign(), days());
      case "months" ->
          "duration(\"%sP%dY%dM\")".formatted(sign(), random.nextInt(3), random.nextInt(15));
      default -> leaf(type);
    };
  }

  private String number() {
    long limit = random.nextBoolean() ? 100 : 10_000_000;
    String digits = BigDecimal.valueOf(random.nextLong(limit), random.nextInt(4)).toPlainString();
    return sign().isEmpty() ? digits : "(-" + digits + ")";
  }

  private String string() {
    var text = new StringBuilder("\"");
    for (int i = random.nextInt(6); i > 0; i--)
      text.append(random.nextInt(9) == 0 ? " " : leaf("piece"));
    return text.append('"').toString();
  }

  private String day() {
    return random.nextBoolean()
        ? leaf("day")
        : LocalDate.ofEpochDay(random.nextInt(30_000)).toString();
  }

  private String days() {
    return switch (random.nextInt(4)) {
      case 0 -> random.nextInt(400) + "D";
      case 1 -> "T%dM".formatted(30 * random.nextInt(100));
      case 2 -> "T%d.%03dS".formatted(random.nextInt(100), random.nextInt(1_000));
      default -> "%dDT%dH%dS".formatted(random.nextInt(40), random.nextInt(30), random.nextInt(90));
    };
  }

  private String sign() {
    return random.nextInt(4) == 0 ? "-" : "";
  }

  private String leaf(String type) {
    return pick(LEAVES.get(type));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
