package io.skep.port.out;

import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Where the record stream goes.
public interface RecordSink {

  /// Takes the records of one turn, in order, once they are certain to stay. Called by one thread
  /// at a time for each partition; must not wait for anything but the disk that the log is on.
  ///
  /// @param records will not be written to
  void accept(int partitionId, List<Record> records);

  /// Waits until the records up to this position are on disk, all of which have been accepted: a
  /// checkpoint is about to take the place of the log that would make them again. Comes from
  /// another thread than [#accept].
  ///
  /// @throws java.io.UncheckedIOException if that cannot be: then there is no checkpoint, and it is
  ///   tried again later
  default void persist(int partitionId, long position) {}

  /// The partition goes on from a checkpoint, which another broker may have sent: records up to
  /// this position that were not accepted never will be. Comes before this broker leads. Must not
  /// wait.
  default void restored(int partitionId, long position) {}

  /// Gives another replica records that it lacks.
  ///
  /// @param maxBytes of an answer
  /// @param answer takes a part of them, in the sink's own form; on any thread
  /// @return whether any are kept here; if not, there is no answer
  default boolean give(ReadRecords wanted, int maxBytes, Consumer<byte[]> answer) {
    return false;
  }

  /// Copies what is kept of records for those who do not have them yet, for a backup.
  ///
  /// @param position behind which nothing may be in the copy
  /// @param directory to copy into, which is there
  default void copy(int partitionId, long position, Path directory) throws IOException {}

  /// Whether this replica has all records that somebody still wants. Begins to fetch what it lacks.
  ///
  /// @param restored position of the checkpoint that the partition has gone on from, 0 if none
  default boolean isWhole(int partitionId, long restored) {
    return true;
  }

  /// Whether everybody has all records that were accepted of a partition that this broker leads.
  default boolean isDelivered(int partitionId) {
    return true;
  }

  /// Whether a file has records from before a position, also one that is left from a time with
  /// exporters. From any thread.
  default boolean keepsBefore(int partitionId, long position) {
    return false;
  }

  /// Deletes what is kept of a partition that is closed, and held here no more.
  default void delete(int partitionId) throws IOException {}

  /// Whether anybody wants records at all. If not, none are made.
  boolean isOpen();
}
