package io.skep.adapter.export.host;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;

/// Loads classes from an exporter's jar first, and then from Skep, so that an exporter can bring
/// its own versions of libraries.
///
/// Types that exporters and Skep pass to each other must be the same class on both sides, so Skep's
/// version is used even if the jar has a copy.
final class JarClassLoader extends URLClassLoader {
  private static final String[] SHARED = {
    "java.",
    "io.camunda.zeebe.exporter.api.",
    "io.camunda.zeebe.protocol.",
    "org.slf4j.",
    "io.micrometer.core.",
  };

  static {
    registerAsParallelCapable();
  }

  JarClassLoader(URL jar, ClassLoader parent) {
    super("exporter", new URL[] {jar}, parent);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> found = findLoadedClass(name);
      if (found == null) found = isShared(name) ? parentFirst(name) : jarFirst(name);
      if (resolve) resolveClass(found);
      return found;
    }
  }

  private static boolean isShared(String name) {
    for (String prefix : SHARED) if (name.startsWith(prefix)) return true;
    return false;
  }

  private Class<?> parentFirst(String name) throws ClassNotFoundException {
    try {
      return getParent().loadClass(name);
    } catch (ClassNotFoundException e) {
      return findClass(name);
    }
  }

  private Class<?> jarFirst(String name) throws ClassNotFoundException {
    try {
      return findClass(name);
    } catch (ClassNotFoundException e) {
      return getParent().loadClass(name);
    }
  }

  @Override
  public URL getResource(String name) {
    URL found = findResource(name);
    return found != null ? found : getParent().getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    @SuppressWarnings("URLEqualsHashCode") // URLs of files and jars have no host to resolve.
    var all = new LinkedHashSet<>(Collections.list(findResources(name)));
    all.addAll(Collections.list(getParent().getResources(name)));
    return Collections.enumeration(all);
  }
}
