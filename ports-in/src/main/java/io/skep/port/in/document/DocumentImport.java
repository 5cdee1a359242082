package io.skep.port.in.document;

/// Imports the documents of this process's [io.skep.port.out.document.DocumentDirectory] into the
/// cluster, in the background.
public interface DocumentImport {
  void start();

  void stop();
}
