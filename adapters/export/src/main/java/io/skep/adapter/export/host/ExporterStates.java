package io.skep.adapter.export.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.export.stream.Gap;
import io.skep.adapter.export.stream.RecordFiles;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.domain.engine.admin.export.ExportCommand.Acknowledgement;
import io.skep.domain.engine.admin.export.ExportPhase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The replicated state of a partition's exporters: their positions, and whether they are paused or
/// disabled. It is derived from commands in the log, and stored in a file at each checkpoint.
public final class ExporterStates {
  /// The file's name.
  public static final String FILE = "exporters.json";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final byte[] NOTHING = {};

  private final Path file;

  /// Changed under the lock. Exporters read this and the phase without the lock, for every record.
  private final Map<String, State> states = new ConcurrentHashMap<>();

  /// The ranges of missing records that other replicas may have, in order.
  private final List<Gap> gaps = new ArrayList<>();

  private volatile ExportPhase ofAll = ExportPhase.EXPORTING;

  /// The position of the last command that paused, resumed, disabled or enabled something.
  private long switchedAt;

  /// By exporter, the position of the last purge while it was configured.
  private final Map<String, Long> purges = new LinkedHashMap<>();

  private volatile ClockSetting clock = ClockSetting.MACHINE;

  /// The position of the event that set the clock, 0 if none has.
  private long clockMovedAt;

  private boolean changed;

  /// @param position the position up to which the exporter has exported all records
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record State(long position, byte @Nullable [] metadata, boolean disabled) {}

  private ExporterStates(Path file) {
    this.file = file;
  }

  public static ExporterStates open(Path file) throws IOException {
    var states = new ExporterStates(file);
    if (Files.exists(file)) states.read();
    return states;
  }

  private void read() throws IOException {
    JsonNode root = JSON.readTree(Files.readAllBytes(file));
    readPhases(root);
    readPurgesAndClock(root);
    for (var entry : root.path("exporters").properties())
      states.put(entry.getKey(), state(entry.getValue()));
    for (JsonNode gap : root.path("missing"))
      gaps.add(new Gap(gap.path("after").asLong(), gap.path("upTo").asLong()));
  }

  private void readPhases(JsonNode root) {
    ofAll = ExportPhase.valueOf(root.path("phase").asText(ExportPhase.EXPORTING.name()));
    switchedAt = root.path("switchedAt").asLong();
  }

  private void readPurgesAndClock(JsonNode root) {
    for (var entry : root.path("purges").properties())
      purges.merge(entry.getKey(), entry.getValue().asLong(), Math::max);
    JsonNode moved = root.path("clock");
    moveClock(
        new ClockSetting(moved.path("pinned").asBoolean(), moved.path("ms").asLong()),
        moved.path("movedAt").asLong());
  }

  private static State state(JsonNode node) throws IOException {
    return new State(
        node.path("position").asLong(),
        node.path("metadata").binaryValue(),
        node.path("disabled").asBoolean());
  }

  /// Serializes the state for a replica that has missed the commands behind it.
  public synchronized byte[] told() throws IOException {
    return JSON.writeValueAsBytes(json(Long.MAX_VALUE));
  }

  /// Merges the serialized state of another replica, keeping the newer values.
  public synchronized void adopt(byte[] told) throws IOException {
    JsonNode root = JSON.readTree(told);
    boolean isNewer = root.path("switchedAt").asLong() > switchedAt;
    if (isNewer) readPhases(root);
    readPurgesAndClock(root);
    for (var entry : root.path("exporters").properties()) {
      State other = state(entry.getValue());
      State own = states.getOrDefault(entry.getKey(), new State(0, NOTHING, false));
      State further = other.position > own.position ? other : own;
      states.put(
          entry.getKey(),
          new State(further.position, further.metadata, (isNewer ? other : own).disabled));
    }
    changed = true;
  }

  // ---- what is missing

  /// Records a range of records that this replica lacks.
  public synchronized void miss(Gap gap) {
    // A crash may have lost the part that was already fetched.
    gaps.removeIf(known -> known.upTo() > gap.after());
    gaps.add(gap);
    changed = true;
  }

  /// The first range of missing records, or `null` if none are missing.
  public synchronized @Nullable Gap gap() {
    return gaps.isEmpty() ? null : gaps.getFirst();
  }

  /// Shrinks or removes the first gap, because its records have arrived or never will.
  ///
  /// @param upTo the position up to which the gap is closed
  public synchronized void filled(long upTo) {
    Gap gap = gaps.removeFirst();
    if (upTo < gap.upTo()) gaps.addFirst(new Gap(upTo, gap.upTo()));
    changed = true;
  }

  /// The position up to which a wanted range has no gap; its start if the next record is missing.
  public synchronized long wholeUpTo(Gap wanted) {
    for (Gap gap : gaps)
      if (gap.upTo() > wanted.after())
        return Math.clamp(gap.after(), wanted.after(), wanted.upTo());
    return wanted.upTo();
  }

  // ---- what is to be done

  /// Applies a command from the log.
  ///
  /// @param position the position of the command
  public synchronized void apply(ExportCommand command, long position) {
    changed = true;
    switch (command) {
      case ExportCommand.AcknowledgeRecords acknowledged ->
          acknowledged.exporters().forEach(this::acknowledge);
      case ExportCommand.SwitchExporting(String id, ExportPhase phase) -> {
        if (position <= switchedAt) return;
        switchedAt = position;
        if (id.isEmpty()) ofAll = phase;
        else change(id, phase == ExportPhase.DISABLED, position);
      }
    }
  }

  /// Records that these exporters must delete what they have exported up to a position.
  public synchronized void purge(Collection<String> ids, long position) {
    for (String id : ids) purges.merge(id, position, Math::max);
    changed = true;
  }

  /// The position of the last purge that concerns an exporter, 0 if there was none.
  synchronized long purgedAt(String id) {
    return purges.getOrDefault(id, 0L);
  }

  /// Sets the clock that exporters read.
  ///
  /// @param position the position of the event; an older event is ignored
  public synchronized void moveClock(ClockSetting setting, long position) {
    if (position <= clockMovedAt) return;
    clock = setting;
    clockMovedAt = position;
    changed = true;
  }

  /// The current time of the partition's clock, which may be pinned or shifted.
  Instant now() {
    return Instant.ofEpochMilli(clock.at(System.currentTimeMillis()));
  }

  private void acknowledge(Acknowledgement it) {
    State before = states.get(it.exporterId());
    if (before != null && before.position >= it.position()) return;
    boolean disabled = before != null && before.disabled;
    states.put(it.exporterId(), new State(it.position(), it.metadata(), disabled));
  }

  /// A re-enabled exporter starts at the command's position, because no records were kept for it.
  private void change(String id, boolean disabled, long position) {
    State before = states.getOrDefault(id, new State(0, NOTHING, false));
    if (before.disabled == disabled) return;
    states.put(id, new State(disabled ? before.position : position, before.metadata, disabled));
  }

  /// The position up to which an exporter has exported all records; 0 if it has exported none.
  long position(String id) {
    State state = states.get(id);
    return state == null ? 0 : state.position;
  }

  synchronized byte[] metadata(String id) {
    State state = states.get(id);
    return state == null || state.metadata == null ? NOTHING : state.metadata;
  }

  ExportPhase phase(String id) {
    State state = states.get(id);
    return state != null && state.disabled ? ExportPhase.DISABLED : ofAll;
  }

  /// The lowest position among those of the given exporters that are not disabled.
  ///
  /// @return [Long#MAX_VALUE] if all of them are disabled
  public synchronized long lowest(Collection<String> ids) {
    long lowest = Long.MAX_VALUE;
    for (String id : ids)
      if (phase(id) != ExportPhase.DISABLED) lowest = Math.min(lowest, position(id));
    return lowest;
  }

  /// Writes the state to disk, if it has changed.
  public synchronized void store() throws IOException {
    if (!changed) return;
    write(file, Long.MAX_VALUE);
    changed = false;
  }

  /// Writes a copy of the state as of an earlier position, so later records are exported again.
  public synchronized void copy(Path to, long upTo) throws IOException {
    if (!states.isEmpty()) write(to, upTo);
  }

  private void write(Path to, long upTo) throws IOException {
    Path unfinished = to.resolveSibling(to.getFileName() + ".tmp");
    try (var channel =
        FileChannel.open(
            unfinished,
            Set.of(
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING),
            RecordFiles.ownerOnly("rw-------"))) {
      var bytes = ByteBuffer.wrap(JSON.writeValueAsBytes(json(upTo)));
      while (bytes.hasRemaining()) channel.write(bytes);
      channel.force(true);
    }
    try {
      Files.move(unfinished, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(unfinished, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private ObjectNode json(long until) {
    ObjectNode root =
        JSON.createObjectNode()
            .put("phase", ofAll.name())
            .put("switchedAt", Math.min(switchedAt, until));
    ObjectNode exporters = root.putObject("exporters");
    states.forEach(
        (id, state) ->
            exporters
                .putObject(id)
                .put("position", Math.min(state.position, until))
                .put("disabled", state.disabled)
                .put("metadata", state.metadata));
    purges.forEach(
        (id, position) -> {
          if (position <= until) root.withObjectProperty("purges").put(id, position);
        });
    if (clockMovedAt > 0 && clockMovedAt <= until)
      root.putObject("clock")
          .put("pinned", clock.isPinned())
          .put("ms", clock.ms())
          .put("movedAt", clockMovedAt);
    var missing = root.putArray("missing");
    for (Gap gap : gaps)
      if (gap.after() < until)
        missing.addObject().put("after", gap.after()).put("upTo", Math.min(gap.upTo(), until));
    return root;
  }
}
