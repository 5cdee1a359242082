package io.skep.domain.engine.process.job;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.job.quota.LimitTag;

/// The index entry of a job, from which queues and limits are restored without loading the job. The
/// components are those of [JobOrigin].
///
/// @param tag `null` unless a limit has counted the job
public record IndexedJob(
    long key,
    long definitionKey,
    String type,
    int priority,
    boolean isLeased,
    long position,
    LimitTag tag) {

  static void write(JobOrigin job, StateWriter out) {
    out.writeText(job.type()).writeInt(job.priority()).writeBoolean(job.isLeased());
    out.writeLong(job.position() - job.key());
    LimitTag tag = job.tag();
    out.writeBoolean(tag != null);
    if (tag != null) out.writeLong(tag.epoch()).writeLong(tag.group());
  }

  /// @param likelyType saves a copy of the type if it is the same
  static IndexedJob read(long key, long definitionKey, String likelyType, StateReader in) {
    return new IndexedJob(
        key,
        definitionKey,
        in.readText(likelyType),
        in.readInt(),
        in.readBoolean(),
        key + in.readLong(),
        in.readBoolean() ? new LimitTag(in.readLong(), in.readLong()) : null);
  }
}
