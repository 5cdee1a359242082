package io.skep.domain.view;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces the parts of an error message that differ between instances: numbers and IDs by `#`,
/// and other values by `…`.
///
/// In doubt, a part stays. A cause in several groups can still be repaired at once, but a group
/// with several causes gets a repair that suits only one of them.
final class VaryingParts {
  /// Codes that distinguish causes, and technical terms with digits.
  private static final String CODE =
      String.join(
          "|",
          ErrorPatterns.STATUS,
          "(?i:\\b(?:smtp(?: error)?|errno|sqlstate|error[ _-]?code|exit (?:code|status))\\W{1,3}\\d\\w{0,5}\\b)",
          "\\bORA-\\d{5}\\b",
          "(?i:\\b(?:utf|sha|u?int|float|base|ipv|oauth|http|psycopg|urllib|boto)-?\\d{1,3}\\b)",
          "\\b(?:x509|S3)\\b",
          "\\b[A-Z][A-Za-z]*+\\d\\w*(?:Error|Exception)\\b",
          "[\"'](?i:error|code|type|reason|status|(?:status|error)_?code)[\"']: ?(?:[\"'][A-Za-z_]++[\"']|\\d{1,5}\\b)");

  /// Quoted names that come from a model or from source code, and the keys of a JSON object.
  private static final String NAME_IN_CODE =
      String.join(
          "|",
          ErrorPatterns.OF_MODEL.pattern(),
          "with the code '[^']*+'",
          "\\b(?i:KeyError|attribute|reading|setting|property|field|column|table|relation|constraint"
              + "|module|named|argument|parameter|header|variable|method|class|bean|type|invoke|because)"
              + ":? ['\"](?![^'\"]*\\d\\d)[^'\"]++['\"]",
          "'[\\w.]++' object",
          "(?<=[{,] ?)['\"][\\w-]++['\"](?=:)");

  private static final String QUOTED =
      "(?<![\\p{L}\\p{N}])(?<quote>['\"`])(?![{\\[])(?<quoted>.{0,400}?)\\k<quote>(?![\\p{L}\\p{N}])";

  /// After a colon, a short lowercase word is more likely the next part of the message.
  private static final String LABELED_ID =
      "(?<idLabel>(?<![\\w-])(?:[\\w-]{0,40}(?:[_-](?i:id)|[a-z]I[dD])|(?i:id|ref|reference))"
          + "(?:=|: ?(?![a-z]{1,11}\\b)))[\\w+/-]++";

  /// The path of a URL, the key in an error of PostgreSQL, and a user.
  private static final String LABELED_TEXT =
      "(?<textLabel>(?:https?:|(?<= ))//[\\w.-]++(?::\\d++)?+[/?]|\\)=\\(|\\b(?i:customer|user|username)=)"
          + "(?:(?<=\\()[^)]*+|(?:[^\\s\"'<>]*[^\\s\"'<>:,.;)])?)";

  private static final String NAME =
      "\\p{Lu}\\p{Ll}[\\p{L}-]*+(?: \\p{Lu}\\p{Ll}[\\p{L}-]*+){0,2}+";

  /// In a title such as "User Not Found", capitalized words are no name.
  private static final String PERSON =
      "(?<personLabel>\\b(?:customer|user|employee|supplier|recipient"
          + "|(?:Customer|User|Employee|Supplier|Recipient)(?! "
          + NAME
          + "(?! \\p{Ll}))) )(?:\\p{Ll}++[._][\\w.]*\\w|"
          + NAME
          + ")";

  /// Mail addresses, paths and the names of documents.
  private static final String ADDRESS =
      "(?<![\\p{L}\\p{N}._%+-])(?<address>[\\p{L}\\p{N}._%+-]++@[\\w-]++(?:\\.[\\w-]++)*+"
          + "|(?<![:/])(?:/[\\p{L}\\p{N}._%@~+-]++){2,}+(?:\\?\\S++)?"
          + "|[A-Z]:\\\\[^\\s'\":]++"
          + "|(?:[\\p{L}\\p{N}_-]++/)++[\\p{L}\\p{N}_-]++\\.[a-z]\\w{1,3}\\b(?![./]\\w|:\\d)"
          + "|[\\p{L}\\p{N}_/-]++\\.(?:pdf|csv|xlsx?|docx?|png|jpe?g)\\b)";

  /// A bcrypt hash, and Base64, which the characters `+` and `/` would split into several words.
  private static final String ENCODED =
      "(?<encoded>\\$2[aby]\\$\\d\\d\\$[\\w./]{53}"
          + "|(?<![\\w+/.-])(?=[A-Za-z+/]*+\\d)(?=[a-z\\d+/]*+[A-Z])[A-Za-z\\d+/]{32,}+={0,2}+(?![\\w-]|\\.\\w))";

  /// The words in dates and amounts.
  private static final String BESIDE_NUMBER =
      "\\b(?<besideNumber>(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)(?=,? \\d|,? [A-Z][a-z]{2} ++\\d)"
          + "|(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|EUR|USD|CHF|GBP|JPY)(?= ++\\d)"
          + "|(?<=\\d )(?:EUR|USD|CHF|GBP|JPY|CES?T|UTC|GMT)\\b)";

  /// The first alternative that matches wins, and any other word is checked by [#isId].
  private static final Pattern PART =
      Pattern.compile(
          String.join(
              "|",
              "(?<kept>" + CODE + "|" + NAME_IN_CODE + ")",
              QUOTED,
              LABELED_ID,
              LABELED_TEXT,
              PERSON,
              ENCODED,
              ADDRESS,
              BESIDE_NUMBER,
              "[\\p{L}\\p{N}_-]++"));

  /// Quoted text that is no value: a sentence, an HTTP status, a URL or a code like
  /// `card_declined`.
  private static final Pattern SENTENCE =
      Pattern.compile(
          "(?=.* )(?:.* )?\\p{Ll}{2,}+(?: .*)?|[45]\\d\\d [A-Z].+|https?://.+"
              + "|[a-z]++(?:_[a-z]++)++|[A-Z]++(?:_[A-Z]++)++");

  /// Such as `req_HZsjwGgvJcYOt`.
  private static final Pattern PREFIXED_ID =
      Pattern.compile("[a-z]{2,6}_(?=.*[A-Z])(?=.*[a-z])[A-Za-z]{10,}");

  private static final Pattern WORD_IN_CAMEL_CASE = Pattern.compile("(?:^|[A-Z])[a-z]{3,}+");
  private static final int SHORTEST_RANDOM_ID = 12;

  /// Dates, IP addresses, amounts and lists consist of several numbers.
  private static final Pattern NUMBERS = Pattern.compile("#(?:[.,:/+' ]{1,2}#)++");

  private VaryingParts() {}

  /// @param keepsQuotes whether quoted texts are names from a model rather than values
  static String replace(String line, boolean keepsQuotes) {
    Matcher part = PART.matcher(line);
    var text = new StringBuilder();
    int from = 0;
    for (; part.find(); from = part.end())
      text.append(line, from, part.start()).append(replacementOf(part, keepsQuotes));
    return NUMBERS.matcher(text.append(line, from, line.length())).replaceAll("#");
  }

  private static String replacementOf(Matcher part, boolean keepsQuotes) {
    if (part.group("kept") != null) return part.group();
    String quote = part.group("quote");
    if (quote != null) {
      String quoted = part.group("quoted");
      boolean stays = keepsQuotes || SENTENCE.matcher(quoted).matches();
      return quote + (stays ? replace(quoted, false) : "…") + quote;
    }
    if (part.group("idLabel") != null) return part.group("idLabel") + "#";
    if (part.group("textLabel") != null) return part.group("textLabel") + "…";
    if (part.group("personLabel") != null) return part.group("personLabel") + "…";
    if (part.group("encoded") != null) return "#";
    if (part.group("address") != null) return "…";
    return part.group("besideNumber") != null || isId(part.group()) ? "#" : part.group();
  }

  private static boolean isId(String word) {
    for (int i = 0; i < word.length(); i++) if (Character.isDigit(word.charAt(i))) return true;
    return word.length() >= SHORTEST_RANDOM_ID
        && (PREFIXED_ID.matcher(word).matches() || isRandom(word));
  }

  /// Whether letters of both cases are random. Most of a name in camel case consists of words.
  private static boolean isRandom(String word) {
    if (!word.chars().allMatch(each -> each < 128 && Character.isLetter(each))) return false;
    int inWords =
        WORD_IN_CAMEL_CASE.matcher(word).results().mapToInt(each -> each.group().length()).sum();
    return word.chars().anyMatch(Character::isLowerCase) && 2 * inWords < word.length();
  }
}
