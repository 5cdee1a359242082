package io.skep.camunda7.deployment;

import static io.skep.camunda7.model.Xml.children;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.camunda7.model.Xml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.util.StringUtils;
import org.w3c.dom.Element;

/// Finds the application's models on the class path. File names are relative to the class path.
public final class ModelFiles {
  private static final String DESCRIPTOR = "META-INF/processes.xml";
  private static final List<String> SUFFIXES =
      List.of("bpmn", "bpmn20.xml", "dmn", "dmn11.xml", "form");

  /// Where an executable jar or war has the application's own files, except for `META-INF`.
  private static final List<String> CLASS_FOLDERS =
      List.of("BOOT-INF/classes/", "WEB-INF/classes/");

  private final ResourcePatternResolver resolver;
  private final Map<String, byte[]> files = new TreeMap<>();
  private final List<String> roots = new ArrayList<>();

  private ModelFiles(ResourcePatternResolver resolver) throws IOException {
    this.resolver = resolver;
    for (Resource root : resolver.getResources("classpath*:")) roots.add(address(root));
  }

  /// Returns the files by name.
  ///
  /// @param isProcessApplication whether the application has `@EnableProcessApplication`, so that
  ///   `META-INF/processes.xml` selects the files
  /// @param patterns used without that descriptor; empty for all models on the class path
  /// @param tenantId the tenant that the client deploys to
  /// @throws IllegalStateException if the descriptor is invalid, or if two files have the same name
  public static Map<String, byte[]> find(
      ResourcePatternResolver resolver,
      boolean isProcessApplication,
      List<String> patterns,
      @Nullable String tenantId) {
    try {
      var found = new ModelFiles(resolver);
      Resource[] descriptors = resolver.getResources("classpath*:" + DESCRIPTOR);
      if (isProcessApplication && descriptors.length > 0)
        for (Resource descriptor : descriptors) found.addArchives(descriptor, tenantId);
      else if (patterns.isEmpty()) found.scan("classpath*:");
      else for (String pattern : patterns) found.add(pattern);
      return found.files;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the application's models: " + e.getMessage(), e);
    }
  }

  /// Returns whether the name is that of a BPMN, DMN or form file.
  static boolean isModel(String name) {
    return SUFFIXES.stream().anyMatch(suffix -> name.endsWith("." + suffix));
  }

  /// Returns the name of the first process archive that has one, or an empty text.
  static String archiveName(ResourcePatternResolver resolver) {
    try {
      for (Resource descriptor : resolver.getResources("classpath*:" + DESCRIPTOR)) {
        byte[] content = descriptor.getContentAsByteArray();
        if (new String(content, UTF_8).isBlank()) continue;
        for (Element archive : children(Xml.parse(DESCRIPTOR, content), "process-archive"))
          if (archive.hasAttribute("name")) return archive.getAttribute("name");
      }
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + DESCRIPTOR + ": " + e.getMessage(), e);
    }
  }

  private void addArchives(Resource descriptor, @Nullable String tenantId) throws IOException {
    String url = descriptor.getURL().toString();
    String root = classesIn(url.substring(0, url.length() - DESCRIPTOR.length()));
    byte[] content = descriptor.getContentAsByteArray();
    if (new String(content, UTF_8).isBlank()) {
      scan(root);
      return;
    }
    for (Element archive : children(Xml.parse(url, content), "process-archive")) {
      String tenant = archive.getAttribute("tenantId");
      if (!tenant.isEmpty() && !tenant.equals(tenantId))
        throw new IllegalStateException(
            "Expected skep.client.tenant-id=%s, as in %s, but it is %s. An application serves one tenant"
                .formatted(tenant, DESCRIPTOR, tenantId == null ? "not set" : tenantId));
      List<Element> listed = children(archive, "resource");
      for (Element each : listed) add(resolver.getResource("classpath:" + text(each)));
      boolean scans = listed.isEmpty();
      String folder = root;
      for (Element property : children(archive, "properties", "property")) {
        String name = property.getAttribute("name");
        if (name.equals("isScanForProcessDefinitions") && text(property).equals("false"))
          scans = false;
        if (name.equals("resourceRootPath")) {
          String path = text(property).replaceFirst("^(pa|classpath):", "").replaceAll("^/|/$", "");
          folder = (text(property).startsWith("pa:") ? root : "classpath*:") + path;
          if (!path.isEmpty()) folder += "/";
        }
      }
      if (scans) scan(folder);
    }
  }

  private String classesIn(String archive) {
    for (String folder : CLASS_FOLDERS)
      if (resolver.getResource(archive + folder).exists()) return archive + folder;
    return archive;
  }

  private static String text(Element element) {
    return element.getTextContent().strip();
  }

  private void scan(String folder) throws IOException {
    for (String suffix : SUFFIXES) add(folder + "**/*." + suffix);
  }

  private void add(String pattern) throws IOException {
    for (Resource each : resolver.getResources(pattern)) if (each.isReadable()) add(each);
  }

  private void add(Resource resource) throws IOException {
    String name = nameOf(resource);
    // The engine's jars contain models for its own tests and examples.
    boolean isOwn =
        resource.isFile() || CLASS_FOLDERS.stream().anyMatch(address(resource)::contains);
    if (!isOwn && name.matches("org/(camunda|operaton|cibseven)/(bpm|dmn)/.*")) return;
    byte[] content = resource.getContentAsByteArray();
    byte[] earlier = files.putIfAbsent(name, content);
    if (earlier != null && !Arrays.equals(earlier, content))
      throw new IllegalStateException(
          "Expected one model named '%s' on the class path, but found two that differ. Rename one"
              .formatted(name));
  }

  private String nameOf(Resource resource) throws IOException {
    String address = address(resource);
    if (address.contains("!/")) {
      String entry = address.substring(address.lastIndexOf("!/") + 2);
      for (String folder : CLASS_FOLDERS)
        if (entry.startsWith(folder)) return entry.substring(folder.length());
      return entry;
    }
    return roots.stream()
        .filter(address::startsWith)
        .map(root -> address.substring(root.length()))
        .findFirst()
        .orElse(address.substring(address.lastIndexOf('/') + 1));
  }

  private static String address(Resource resource) throws IOException {
    return StringUtils.uriDecode(resource.getURL().toString(), UTF_8).replaceFirst(":/+", ":/");
  }
}
