package io.skep.converter.application;

import io.skep.converter.Finding;
import io.skep.converter.application.Verdict.Kind;
import io.skep.converter.application.Verdict.Topic;
import io.skep.converter.source.SourceScan;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An application's source code and tests.
final class Sources {
  /// The scan follows only some of the calls in these languages, or none.
  private static final Map<String, String> OTHER_LANGUAGES =
      Map.of("kt", "Kotlin", "groovy", "Groovy", "scala", "Scala", "clj", "Clojure");

  private static final String NAMED = "(?:\\(\\s*(?:(?:value|name)\\s*=\\s*)?\\{?\"(\\w+)\")?";
  private static final Pattern COMPONENT =
      Pattern.compile(
          "(?s)@(?:Component|Service|Named|Repository|Configuration|(?:Rest)?Controller)\\b"
              + NAMED
              + ".{0,1000}?\\b(?:class|record|interface)\\s+(\\w+)");
  private static final Pattern BEAN_METHOD =
      Pattern.compile("(?s)@Bean\\b" + NAMED + ".{0,1000}?\\s([a-z]\\w*)\\s*\\(");

  private static final Pattern REST_PATH = Pattern.compile("/engine-rest[^\"\\s]{0,200}\"");

  private final Map<Path, String> texts = new LinkedHashMap<>();
  private final SourceScan scan = new SourceScan();
  private final Items items;

  Sources(List<Path> files, Items items) {
    this.items = items;
    for (Path file : files) if (isSource(file)) texts.put(file, items.read(file));
    texts.values().forEach(scan::declare);
  }

  static boolean isSource(Path file) {
    return endingOf(file).equals("java") || OTHER_LANGUAGES.containsKey(endingOf(file));
  }

  private static String endingOf(Path file) {
    return file.toString().substring(file.toString().lastIndexOf('.') + 1);
  }

  void check() {
    var languages = new HashSet<String>();
    texts.forEach(
        (file, text) -> {
          boolean isTest = SourceScan.isTest(file);
          Items about = isTest ? items.about(Topic.TESTS) : items;
          for (Finding each : isTest ? scan.scanTest(text) : scan.scan(text))
            about.add(Kind.CHANGE, file, each.line(), each.message(), each.advice());
          if (REST_PATH.matcher(text).find())
            about.add(
                Kind.CHANGE,
                file,
                0,
                "The code names /engine-rest, which the application no longer serves.",
                "Enable /engine-rest on Skep's gateway and use that address, or remove the code.");
          String language = OTHER_LANGUAGES.get(endingOf(file));
          if (language != null && languages.add(language))
            about.unchecked(
                file,
                0,
                "the application has %s code, in which the scan finds only some unsupported calls"
                    .formatted(language),
                "Run the application's tests on Skep. An unsupported call throws an exception that names the alternative.");
        });
    texts.entrySet().stream()
        .filter(source -> source.getValue().contains("@SpringBootTest"))
        .findFirst()
        .ifPresent(
            test ->
                items
                    .about(Topic.TESTS)
                    .add(
                        Kind.NOTE,
                        test.getKey(),
                        0,
                        "Tests with @SpringBootTest can run on Skep.",
                        "Add the test dependency skep-camunda7-test together with the starter."));
  }

  /// The unsupported calls in a script or an expression.
  List<Finding> scanScript(String script) {
    return scan.scanScript(script);
  }

  /// The first file of the main code that imports from a package or those below it.
  Optional<Path> importing(String packageName) {
    Pattern line =
        Pattern.compile("(?m)(^|;)\\h*import\\s+(static\\s+)?" + Pattern.quote(packageName + "."));
    return texts.entrySet().stream()
        .filter(each -> each.getValue().contains(packageName) && !SourceScan.isTest(each.getKey()))
        .filter(each -> line.matcher(each.getValue()).find())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /// The names of the beans that annotations declare.
  Set<String> beans() {
    var beans = new HashSet<String>();
    for (String text : texts.values())
      for (Pattern pattern : List.of(COMPONENT, BEAN_METHOD))
        for (Matcher bean = pattern.matcher(text); bean.find(); )
          beans.add(bean.group(1) == null ? beanNameOf(bean.group(2)) : bean.group(1));
    return beans;
  }

  /// Spring keeps a name that starts with two capitals.
  private static String beanNameOf(String name) {
    return name.length() > 1 && Character.isUpperCase(name.charAt(1))
        ? name
        : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  /// Whether a source file declares this class or its outer class.
  boolean hasClass(String className) {
    String outer = className.replaceFirst("\\$.*", "");
    int dot = outer.lastIndexOf('.');
    String simpleName = outer.substring(dot + 1);
    String packageLine = dot < 0 ? "" : "package " + outer.substring(0, dot);
    return texts.values().stream()
        .anyMatch(text -> text.contains(packageLine) && text.contains("class " + simpleName));
  }

  /// Whether a file that is not a test contains this text.
  boolean mainCodeHas(String text) {
    return texts.entrySet().stream()
        .anyMatch(each -> each.getValue().contains(text) && !SourceScan.isTest(each.getKey()));
  }

  /// Whether a source file has this word, in any case.
  boolean mentions(String name) {
    Pattern word = Pattern.compile("(?i)\\b" + Pattern.quote(name) + "\\b");
    return texts.values().stream().anyMatch(text -> word.matcher(text).find());
  }
}
