package io.skep.bootstrap.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.backup.RestoreSource;
import io.skep.bootstrap.backup.TakenBackup.Part;
import io.skep.bootstrap.command.RestoreAttempt;
import io.skep.gateway.backup.RestorePlan;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.port.out.backup.RestorePoint;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The result of a restore.
///
/// @param logs the entries of each partition
record Restored(RestorePlan plan, TakenBackup backup, List<List<Entry>> logs) {

  /// Plans a restore and reads all its files, which must hold the beginning of the cluster's logs.
  static Restored of(World world, RestoreRequest request) throws IOException {
    RestorePlan plan = new RestoreAttempt(world.store, request).plan();
    TakenBackup backup = world.backups.get(plan.backup().id());
    var source = new RestoreSource(world.store, Set.of(), request.skipsDamagedHistory());
    Path directory = world.directory.resolve("fetched");
    var logs = new ArrayList<List<Entry>>();
    for (Part part : backup.parts) {
      source.partition(backup.id, part.partitionId).fetch(directory);
      String text = Files.readString(directory.resolve(ModelCluster.STATE));
      if (!plan.point().ends().isEmpty())
        text += shipped(world, plan.point().ends().get(part.partitionId - 1));
      int count = Math.min(part.log.size(), (int) text.lines().count());
      List<Entry> log = List.copyOf(part.log.subList(0, count));
      assertEquals(Entry.text(log), text, "Entries that the partition never had");
      logs.add(log);
    }
    return new Restored(plan, backup, logs);
  }

  private static String shipped(World world, RestorePoint.End end) throws IOException {
    var text = new StringBuilder();
    for (ShippedFile file : end.files())
      for (ShippedEntry entry : world.store.logs().read(file))
        if (entry.index() <= end.index())
          text.append(new String(entry.entry().content(), StandardCharsets.UTF_8));
    return text.toString();
  }
}
