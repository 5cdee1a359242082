package io.skep.test;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Starts a broker in this JVM, on free ports that only this machine can reach.
final class BrokerStart {
  private static final String EMBEDDED = "io.skep.bootstrap.EmbeddedBroker";
  private static final String OPTION = "--add-opens java.base/jdk.internal.misc=ALL-UNNAMED";

  private BrokerStart() {}

  /// @param settings that go over those of a test
  static Broker start(Map<String, String> settings) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    ClassLoader loader = BrokerClassLoader.shared();
    checkOptions(loader);
    // The broker's threads get it from this one.
    thread.setContextClassLoader(loader);
    try {
      Class<?> embedded = loader.loadClass(EMBEDDED);
      Method start = embedded.getMethod("start", Path.class, Map.class);
      Path directory = newDirectory();
      try {
        return proxy(embedded, start.invoke(null, directory, withDefaults(settings)), directory);
      } catch (InvocationTargetException e) {
        delete(directory);
        throw e;
      }
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(
          "Expected a broker to start, but: " + requireNonNull(e.getCause()).getMessage(),
          e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Expected a broker in " + loader, e);
    } catch (IOException e) {
      throw new UncheckedIOException("Expected a directory for temporary files", e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /// [Files#createTempDirectory] would first load all that a secure random number takes. This
  /// fails, too, rather than take what is there.
  private static Path newDirectory() throws IOException {
    Path directory =
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "skep-test".concat(Long.toHexString(ThreadLocalRandom.current().nextLong())));
    if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix"))
      return Files.createDirectory(directory);
    return Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private static void checkOptions(ClassLoader loader) {
    if (Object.class.getModule().isOpen("jdk.internal.misc", loader.getUnnamedModule())) return;
    throw new IllegalStateException(
        """
        Expected the JVM option %s, which the broker's buffers need. With Maven, in the project's pom.xml:
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <argLine>%s</argLine>
            </configuration>
          </plugin>
        With Gradle: test { jvmArgs '--add-opens', 'java.base/jdk.internal.misc=ALL-UNNAMED' }"""
            .formatted(OPTION, OPTION));
  }

  private static Map<String, String> withDefaults(Map<String, String> settings) {
    var all = new LinkedHashMap<String, String>();
    all.put("zeebe.broker.network.host", "127.0.0.1");
    for (String port :
        List.of(
            "zeebe.broker.gateway.network.port",
            "zeebe.broker.network.commandApi.port",
            "zeebe.broker.network.internalApi.port",
            "zeebe.broker.network.monitoringApi.port",
            "server.port")) all.put(port, "0");
    all.put("skep.broker.data.inMemory", "true");
    all.put("zeebe.clock.controlled", "true");
    all.putAll(settings);
    return all;
  }

  private static Broker proxy(Class<?> embedded, Object broker, Path directory) {
    return (Broker)
        Proxy.newProxyInstance(
            Broker.class.getClassLoader(),
            new Class<?>[] {Broker.class},
            (_, method, arguments) -> {
              Method target = embedded.getMethod(method.getName(), method.getParameterTypes());
              try {
                return target.invoke(broker, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              } finally {
                if (method.getName().equals("close")) delete(directory);
              }
            });
  }

  private static void delete(Path directory) throws IOException {
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path folder, IOException failure)
              throws IOException {
            Files.deleteIfExists(folder);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
