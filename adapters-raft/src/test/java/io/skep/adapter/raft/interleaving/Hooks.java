package io.skep.adapter.raft.interleaving;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.ObjectName;

/// Lets a test delay the threads and messages of all brokers in this JVM, at the calls that
/// [HookInserter] adds to their code. Create it before the brokers start: a method that is already
/// running keeps its former code. The test must be `@Isolated`.
public final class Hooks implements AutoCloseable {
  private static volatile Instrumentation jvm;
  private static volatile Consumer<String> boundaries = _ -> {};
  private static volatile Consumer<Object> messages = _ -> {};

  private final ClassFileTransformer inserter = new HookInserter();

  /// Adds the calls.
  public Hooks() {
    instrumentation().addTransformer(inserter, true);
    retransform();
  }

  /// Sets what a thread does at each boundary. The argument has the form
  /// `RaftServerImpl.requestVote:1507>lock`.
  public void atBoundary(Consumer<String> action) {
    boundaries = action;
  }

  /// Sets what the receiver does before it reads a request or reply of Ratis' own transport. An
  /// exception loses the message, and breaks its stream.
  public void atMessage(Consumer<Object> action) {
    messages = action;
  }

  /// Removes the calls.
  @Override
  public void close() {
    boundaries = _ -> {};
    messages = _ -> {};
    jvm.removeTransformer(inserter);
    retransform();
  }

  /// Called by the instrumented code.
  public static void reach(String boundary) {
    boundaries.accept(boundary);
  }

  /// Called by the instrumented code.
  public static void receive(Object message) {
    messages.accept(message);
  }

  /// Called by the JVM.
  public static void agentmain(String options, Instrumentation instrumentation) {
    jvm = instrumentation;
  }

  private static void retransform() {
    Class<?>[] loaded =
        Arrays.stream(jvm.getAllLoadedClasses())
            .filter(type -> HookInserter.covers(type.getName()) && jvm.isModifiableClass(type))
            .toArray(Class<?>[]::new);
    try {
      if (loaded.length > 0) jvm.retransformClasses(loaded);
    } catch (UnmodifiableClassException e) {
      throw new AssertionError(e);
    }
  }

  private static synchronized Instrumentation instrumentation() {
    try {
      if (jvm == null) loadAgent();
      return jvm;
    } catch (IOException | JMException e) {
      throw new AssertionError("Could not load the agent", e);
    }
  }

  private static void loadAgent() throws IOException, JMException {
    var manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Agent-Class", Hooks.class.getName());
    attributes.putValue("Can-Retransform-Classes", "true");
    Path jar = Files.createTempFile("hooks", ".jar");
    jar.toFile().deleteOnExit();
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    ManagementFactory.getPlatformMBeanServer()
        .invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"),
            "jvmtiAgentLoad",
            new Object[] {new String[] {jar.toString()}},
            new String[] {String[].class.getName()});
  }
}
