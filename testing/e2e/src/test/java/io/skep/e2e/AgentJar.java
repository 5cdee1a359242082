package io.skep.e2e;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/// Packs a Java agent of the tests, so that a broker can load it with `-javaagent`.
public final class AgentJar {
  private AgentJar() {}

  /// Writes a jar with a class that has a `premain` method, and with its nested classes.
  public static void write(Class<?> agent, Path file) throws IOException {
    var manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(new Attributes.Name("Premain-Class"), agent.getName());
    attributes.put(new Attributes.Name("Can-Retransform-Classes"), "true");
    try (var jar = new JarOutputStream(Files.newOutputStream(file), manifest);
        var classes = Files.list(directoryOf(agent))) {
      for (Path compiled : classes.toList()) {
        String name = compiled.getFileName().toString();
        if (!name.startsWith(agent.getSimpleName())) continue;
        jar.putNextEntry(new JarEntry(agent.getPackageName().replace('.', '/') + "/" + name));
        Files.copy(compiled, jar);
      }
    }
  }

  private static Path directoryOf(Class<?> agent) {
    try {
      return Path.of(agent.getResource(agent.getSimpleName() + ".class").toURI()).getParent();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
