package io.skep.partition.resources;

import io.skep.port.in.DiskRoom;
import io.skep.port.in.NodeStatus.DiskReport;
import java.util.List;

/// The regular check of the data disk, as the broker itself uses it.
public interface DiskWatch extends DiskRoom {
  /// Checks once, and then at the configured interval.
  void start();

  void stop();

  /// Calls the listener after a watermark has been crossed, in either direction
  void onChange(Runnable listener);

  /// The message for clients while [#isEnoughToProcess] is false.
  String shortage();

  /// The data directory, for messages.
  String directory();

  /// Empty before the first check.
  List<DiskReport> reports();
}
