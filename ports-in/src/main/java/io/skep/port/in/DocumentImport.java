package io.skep.port.in;

/// Brings the documents of this process's [io.skep.port.out.DocumentDirectory] into the cluster, in
/// the background.
public interface DocumentImport {
  void start();

  void stop();
}
