package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.gateway.backup.RestorePlan;
import io.skep.gateway.backup.RestoreRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Gives tests in other packages the decisions of `skep restore`.
public record RestoreAttempt(StoredBackups store, RestoreRequest request) {

  /// Plans the restore, and records the erasures that it skips.
  public RestorePlan plan() throws IOException {
    var restore = new Restore(store, request, true);
    restore.recordSkips();
    return restore.plan();
  }

  /// The requests that the command prints after a failure.
  public List<RestoreRequest> suggestions(IOException failure) {
    var all = new ArrayList<RestoreRequest>();
    var _ =
        Restore.explain(
            failure,
            store,
            request,
            each -> {
              all.add(each);
              return "";
            });
    return all;
  }
}
