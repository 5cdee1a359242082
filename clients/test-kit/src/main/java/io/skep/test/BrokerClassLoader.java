package io.skep.test;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/// Loads the broker out of the folder `broker` in this library's jar. So it has its own versions of
/// all that it needs, and a test those of the program under test.
final class BrokerClassLoader extends ClassLoader {
  private static final String FOLDER = "broker/";

  static {
    registerAsParallelCapable();
  }

  private static final String VERSIONS = FOLDER + "META-INF/versions/";

  private final File file;
  private final JarFile jar;

  /// Where classes are that a library has for JDKs of some version and later, by their names.
  private final CompletableFuture<Map<String, String>> versioned;

  private BrokerClassLoader(File file, JarFile jar) {
    super("skep-broker", ClassLoader.getPlatformClassLoader());
    this.file = file;
    this.jar = jar;
    // The jar has many files, and the first classes are the broker's own.
    versioned =
        CompletableFuture.supplyAsync(
            this::versioned, Thread.ofPlatform().daemon().name("skep-versions")::start);
  }

  private Map<String, String> versioned() {
    var names = new HashMap<String, String>();
    jar.stream()
        .map(JarEntry::getName)
        .filter(name -> name.startsWith(VERSIONS) && name.endsWith(".class"))
        .filter(name -> version(name) <= Runtime.version().feature())
        .sorted(Comparator.comparingInt(BrokerClassLoader::version))
        .forEach(name -> names.put(name.substring(name.indexOf('/', VERSIONS.length()) + 1), name));
    return names;
  }

  /// Where a class is in the jar.
  private String place(String path) {
    return path.startsWith("io/skep/")
        ? FOLDER + path
        : versioned.join().getOrDefault(path, FOLDER + path);
  }

  private static int version(String name) {
    return Integer.parseInt(
        name.substring(VERSIONS.length(), name.indexOf('/', VERSIONS.length())));
  }

  /// All brokers of this JVM share one loader: the next one then starts in a fraction of the time.
  private static final class Shared {
    static final ClassLoader LOADER = open();
  }

  /// The loader that has the broker: the class path's own where this library is no jar, as in its
  /// own build.
  static ClassLoader shared() {
    return Shared.LOADER;
  }

  private static ClassLoader open() {
    File file = new File(location());
    if (!file.isFile()) return BrokerClassLoader.class.getClassLoader();
    try {
      return new BrokerClassLoader(file, new JarFile(file));
    } catch (IOException e) {
      throw new UncheckedIOException("Expected to read the broker in " + file, e);
    }
  }

  private static URI location() {
    return URI.create(
        BrokerClassLoader.class.getProtectionDomain().getCodeSource().getLocation().toString());
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String path = name.replace('.', '/') + ".class";
    JarEntry entry = jar.getJarEntry(place(path));
    if (entry == null) throw new ClassNotFoundException(name);
    try (InputStream in = jar.getInputStream(entry)) {
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    if (jar.getJarEntry(FOLDER + name) == null) return null;
    try {
      return URI.create("jar:" + file.toURI() + "!/" + FOLDER + name).toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  protected Enumeration<URL> findResources(String name) {
    URL found = findResource(name);
    return Collections.enumeration(found == null ? List.of() : List.of(found));
  }
}
