import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;

/// Writes LICENSE, NOTICE and THIRD-PARTY for the libraries that skep.jar bundles.
///
/// Arguments: the folder of the sources, the folder to write to, the class path, and GROUP:ARTIFACT
/// of each library on it that is not bundled. Licences come from the POMs in Maven's local
/// repository. Texts come from the jars, and from `texts/GROUP` and `texts/GROUP/ARTIFACT` for
/// those that bring none. Exits with 1 if a licence is not in `allowed.txt` or lacks its text.
///
/// The console's packages are those that its build has listed, in the file that the property
/// `packages` may name. Their group is `npm`.
@SuppressWarnings("DefaultPackage") // A single file outside the modules.
final class Licenses {
  private static final String APACHE = "Apache-2.0";

  /// These need no text of the library's own: LICENSE has the first, the others ask for none.
  private static final Set<String> WITHOUT_TEXT = Set.of(APACHE, "CC0-1.0", "MIT-0");

  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(.*/)?[^/]*(licen[sc]e|notice|copying)[^/]*(?<!\\.class)");

  /// Not `LICENSE-MPL`: that is a second licence, which we do not take.
  private static final Pattern PACKAGE_LEGAL_FILE =
      Pattern.compile("(?i)(licen[sc]e|notice|copying)(-MIT)?(\\.(md|txt))?");

  private static final Pattern APACHE_TERMS =
      Pattern.compile(
          "(?s)Apache License\\s+Version 2.0, January 2004.*?END OF TERMS AND CONDITIONS"
              + "(\\s+APPENDIX.*?third-party archives\\.)?"
              + "(\\s+Copyright [\\[{]yyyy.*?limitations under the License\\.)?");
  private static final Pattern SHADED_POM =
      Pattern.compile("META-INF/maven/([^/]+)/([^/]+)/pom.properties");

  /// An entry of META-INF/DEPENDENCIES, in which jars of the Apache Software Foundation list
  /// others.
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?m)([\\w.-]+:[\\w.-]+):\\S+\\s+License: (.*?)\\s+\\(");

  private static final String RULE = "\n" + "=".repeat(100) + "\n";

  private final Path home;
  private final Map<String, String> allowed = new HashMap<>();
  private final List<String> problems = new ArrayList<>();
  private final Map<String, String> lines = new TreeMap<>();

  /// Each text once, with the libraries that have it.
  private final Map<String, Set<String>> licenses = new LinkedHashMap<>();

  private final Map<String, Set<String>> notices = new LinkedHashMap<>();

  private Licenses(Path home) throws IOException {
    this.home = home;
    for (String line : Files.readAllLines(home.resolve("packaging/licenses/allowed.txt"))) {
      if (line.isBlank() || line.startsWith("#")) continue;
      String[] names = line.split("\\|", -1);
      for (String name : names) allowed.put(plain(name), names[0].strip());
    }
  }

  public static void main(String[] arguments) throws Exception {
    var all = new Licenses(Path.of(arguments[0]).toRealPath());
    var notBundled = List.of(arguments).subList(3, arguments.length);
    for (String entry : new TreeSet<>(List.of(arguments[2].split(java.io.File.pathSeparator))))
      all.read(Path.of(entry), notBundled);
    String packages = System.getProperty("packages", "clients/console/target/packages.tsv");
    all.readPackages(all.home.resolve(packages));
    if (!all.problems.isEmpty()) {
      all.problems.forEach(problem -> System.err.println("[ERROR] " + problem));
      System.exit(1);
    }
    all.write(Files.createDirectories(Path.of(arguments[1])));
  }

  private void read(Path jar, List<String> notBundled) throws Exception {
    if (!Files.isRegularFile(jar)) return;
    Path folder = jar.toAbsolutePath().getParent();
    String version = folder.getFileName().toString();
    String artifact = folder.getParent().getFileName().toString();
    Path pomFile = folder.resolve(artifact + "-" + version + ".pom");
    if (!Files.exists(pomFile)) {
      boolean isModule = jar.toRealPath().startsWith(home);
      if (!isModule)
        problems.add("Expected %s, which names the licence of %s".formatted(pomFile, jar));
      return;
    }
    Element pom = parse(pomFile);
    String group = text(pom, "groupId").or(() -> text(pom, "parent", "groupId")).orElseThrow();
    String id = group + ":" + artifact;
    if (group.equals("io.skep") || notBundled.contains(id)) return;

    Path repository = folder.getParent().getParent();
    for (String _ : group.split("\\.", -1)) repository = repository.getParent();
    var spdx = new TreeSet<String>();
    List<String> names = licenseNames(pom, repository);
    if (names.isEmpty()) problems.add("Expected the POM of %s to name a licence".formatted(id));
    for (String name : names) identify(id, name).ifPresent(spdx::add);

    var inside = new TreeSet<String>();
    boolean hasText = readKept(id, group, artifact);
    hasText |= readJar(id, jar, inside);
    if (!hasText && !WITHOUT_TEXT.containsAll(spdx))
      problems.add(
          "Expected the text of %s for %s, but its jar has none: put the library's own into %s"
              .formatted(
                  spdx, id, "packaging/licenses/texts/%s/%s/LICENSE".formatted(group, artifact)));
    var line = new StringBuilder("%s:%s  %s\n".formatted(id, version, String.join(", ", spdx)));
    text(pom, "url")
        .filter(url -> !url.contains("${"))
        .ifPresent(url -> line.append("    " + url + "\n"));
    inside.forEach(each -> line.append("    contains " + each + "\n"));
    lines.put(id, line.toString());
  }

  /// @param list is missing if the console is left out
  private void readPackages(Path list) throws IOException {
    if (!Files.exists(list)) return;
    for (String line : Files.readAllLines(list)) {
      String[] cells = line.split("\t", -1);
      String id = "npm:" + cells[0];
      Optional<String> spdx = identify(id, cells[2]);
      if (spdx.isEmpty()) continue;
      boolean hasText = readKept(id, "npm", cells[0]);
      try (var files = Files.list(home.resolve("clients/console").resolve(cells[3]))) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          String name = file.getFileName().toString();
          if (PACKAGE_LEGAL_FILE.matcher(name).matches())
            hasText |= add(id, name, Files.readAllBytes(file));
        }
      }
      if (!hasText && !WITHOUT_TEXT.contains(spdx.get()))
        problems.add(
            "Expected the text of [%s] for %s, but its package has none: put the library's own into packaging/licenses/texts/npm/%s/LICENSE"
                .formatted(spdx.get(), id, cells[0]));
      lines.put(id + ":" + cells[1], "%s:%s  %s\n".formatted(id, cells[1], spdx.get()));
    }
  }

  private Optional<String> identify(String id, String name) {
    String spdx = allowed.getOrDefault(plain(name), allowed.get(plain(id + name)));
    if (spdx == null)
      problems.add(
          "Expected a licence of packaging/licenses/allowed.txt, but %s has '%s'"
              .formatted(id, name));
    return Optional.ofNullable(spdx);
  }

  /// A POM without licences inherits those of its parent.
  private static List<String> licenseNames(Element pom, Path repository) throws Exception {
    var names = new ArrayList<String>();
    for (Element license : find(pom, "licenses", "license"))
      names.add(text(license, "name").orElse(""));
    if (!names.isEmpty() || find(pom, "parent").isEmpty()) return names;
    String group = text(pom, "parent", "groupId").orElseThrow().replace('.', '/');
    String artifact = text(pom, "parent", "artifactId").orElseThrow();
    String version = text(pom, "parent", "version").orElseThrow();
    Path parent = repository.resolve(group, artifact, version, artifact + "-" + version + ".pom");
    return licenseNames(parse(parent), repository);
  }

  /// @return whether there is a licence text for the library
  private boolean readKept(String id, String group, String artifact) throws IOException {
    boolean hasText = false;
    Path ofGroup = home.resolve("packaging/licenses/texts", group);
    for (Path folder : List.of(ofGroup, ofGroup.resolve(artifact))) {
      if (!Files.isDirectory(folder)) continue;
      try (var files = Files.list(folder)) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList())
          hasText |= add(id, file.getFileName().toString(), Files.readAllBytes(file));
      }
    }
    return hasText;
  }

  /// @param inside gets the libraries that are shaded into the jar
  /// @return whether the jar has a licence text
  private boolean readJar(String id, Path jar, Set<String> inside) throws IOException {
    boolean hasText = false;
    try (var zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName();
        if (entry.isDirectory() || name.endsWith(".class")) continue;
        var shaded = SHADED_POM.matcher(name);
        if (shaded.matches()) inside.add(shaded.group(1) + ":" + shaded.group(2));
        else if (LEGAL_FILE.matcher(name).matches())
          hasText |= add(id, name, zip.getInputStream(entry).readAllBytes());
      }
      inside.remove(id);
      ZipEntry dependencies = zip.getEntry("META-INF/DEPENDENCIES");
      if (!inside.isEmpty() && dependencies != null) {
        var each = DEPENDENCY.matcher(decode(zip.getInputStream(dependencies).readAllBytes()));
        while (each.find()) identify(each.group(1) + " in " + id, each.group(2));
      }
    }
    return hasText;
  }

  /// @return whether it is the text of a licence, and more than the Apache licence
  private boolean add(String id, String file, byte[] content) {
    String text = APACHE_TERMS.matcher(decode(content)).replaceAll("").strip();
    if (text.isEmpty()) return false;
    String name = file.substring(file.lastIndexOf('/') + 1);
    boolean isNotice = name.toUpperCase(Locale.ROOT).contains("NOTICE");
    (isNotice ? notices : licenses)
        .computeIfAbsent(text, _ -> new TreeSet<>())
        .add(id + ", " + file.replace("META-INF/", ""));
    return !isNotice;
  }

  private void write(Path folder) throws IOException {
    Files.writeString(folder.resolve("LICENSE"), Files.readString(home.resolve("LICENSE")));
    Files.writeString(
        folder.resolve("NOTICE"),
        Files.readString(home.resolve("NOTICE"))
            + "\nSkep bundles the libraries that the file THIRD-PARTY lists. Their notices follow.\n"
            + sections(notices));
    Files.writeString(
        folder.resolve("THIRD-PARTY"),
        """
        Libraries that are bundled in skep.jar, with their licences. The texts follow the list. The
        text of Apache-2.0 is left out of them: it is in the file LICENSE. The libraries' notices
        are in the file NOTICE.

        """
            + String.join("", lines.values())
            + sections(licenses));
  }

  private static String sections(Map<String, Set<String>> texts) {
    var all = new StringBuilder();
    texts.forEach(
        (text, owners) -> all.append(RULE + String.join("\n", owners) + RULE + text + "\n"));
    return all.toString();
  }

  private static String decode(byte[] content) {
    return new String(content, java.nio.charset.StandardCharsets.UTF_8).replace("\r", "");
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  private static Element parse(Path pom) throws Exception {
    var factory = DocumentBuilderFactory.newDefaultInstance();
    factory.setAttribute(javax.xml.XMLConstants.ACCESS_EXTERNAL_DTD, "");
    return factory.newDocumentBuilder().parse(pom.toFile()).getDocumentElement();
  }

  private static Optional<String> text(Element from, String... path) {
    return find(from, path).stream().findFirst().map(found -> found.getTextContent().strip());
  }

  private static List<Element> find(Element from, String... path) {
    List<Element> found = List.of(from);
    for (String name : path) {
      var children = new ArrayList<Element>();
      for (Element parent : found)
        for (var node = parent.getFirstChild(); node != null; node = node.getNextSibling())
          if (node instanceof Element child && child.getTagName().equals(name)) children.add(child);
      found = children;
    }
    return found;
  }
}
