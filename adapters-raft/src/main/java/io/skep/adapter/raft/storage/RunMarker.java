package io.skep.adapter.raft.storage;

import io.skep.disk.DurableFiles;
import io.skep.port.out.UncleanExits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts a broker's unclean exits. The file `running` exists from a start until an orderly stop,
/// and the file `exits` has the counts. A failure to read or write them is logged, and never
/// prevents a start or a stop.
public final class RunMarker {
  private static final Logger LOG = LoggerFactory.getLogger(RunMarker.class);
  private static final String IN_A_ROW = "inARow";
  private static final String TIMES = "timesMs";
  private static final int MAX_TIMES = 100;

  private final Path running;
  private final Path counts;
  private final InstantSource clock;
  private final List<Long> timesMs = new ArrayList<>();
  private int inARow;

  private RunMarker(Path directory, InstantSource clock) {
    running = directory.resolve("running");
    counts = directory.resolve("exits");
    this.clock = clock;
  }

  /// Begins a run, and logs a warning if the previous one did not [#end].
  ///
  /// @param directory of the logs, which this process has claimed
  public static RunMarker begin(Path directory, InstantSource clock) {
    var marker = new RunMarker(directory, clock);
    marker.begin();
    return marker;
  }

  private void begin() {
    read();
    int before = inARow;
    boolean wasUnclean = Files.exists(running);
    inARow = wasUnclean ? before + 1 : 0;
    if (wasUnclean) {
      timesMs.add(clock.millis());
      if (timesMs.size() > MAX_TIMES) timesMs.removeFirst();
      LOG.warn(
          "The previous run of this broker did not stop cleanly: {}, {} since the last orderly stop. If this repeats, see docs/operate/crash-loops.md",
          exits().summary(),
          inARow);
    }
    try {
      if (!wasUnclean) DurableFiles.write(running, new byte[0]);
      if (inARow != before) write();
    } catch (IOException e) {
      LOG.warn(
          "Cannot record this start in '{}', so restarts may be miscounted: {}",
          counts,
          e.toString());
    }
  }

  private void read() {
    if (!Files.exists(counts)) return;
    try {
      Properties found = MarkerFile.read(counts);
      inARow = Math.max(0, Integer.parseInt(found.getProperty(IN_A_ROW, "0")));
      Arrays.stream(found.getProperty(TIMES, "").split(","))
          .filter(time -> !time.isEmpty())
          .map(Long::valueOf)
          .forEach(timesMs::add);
    } catch (IOException | NumberFormatException e) {
      LOG.warn("Cannot read '{}', so earlier restarts are not counted: {}", counts, e.toString());
    }
  }

  private void write() throws IOException {
    String times = timesMs.stream().map(String::valueOf).collect(Collectors.joining(","));
    String text = IN_A_ROW + "=" + inARow + "\n" + TIMES + "=" + times + "\n";
    DurableFiles.write(counts, text.getBytes(StandardCharsets.UTF_8));
  }

  /// The exits before this run. Does not read the disk.
  public UncleanExits exits() {
    long nowMs = clock.millis();
    // An exit that a wrong clock has dated far in the future must not count until then.
    long recent =
        timesMs.stream()
            .filter(at -> Math.abs(nowMs - at) < UncleanExits.WINDOW.toMillis())
            .count();
    return new UncleanExits(inARow, (int) recent);
  }

  /// Records an orderly stop. Needs no free disk space, and no sync that could hang.
  public void end() {
    try {
      Files.deleteIfExists(running);
    } catch (IOException e) {
      LOG.warn("Cannot delete '{}', so this stop will count as unclean: {}", running, e.toString());
    }
  }
}
