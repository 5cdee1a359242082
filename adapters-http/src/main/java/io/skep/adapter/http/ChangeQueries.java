package io.skep.adapter.http;

import io.skep.http.DryRunParameter;
import io.skep.http.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps a change from running if its query asks for something that its page would ignore.
final class ChangeQueries {
  private ChangeQueries() {}

  /// Why a request that changes something is refused; `null` if it is not.
  ///
  /// @param path of the target, without a slash at its end
  static @Nullable String problemOf(String method, String path, Target target) {
    // These pages accept only the parameters that they know.
    if (ClusterPages.has(path)) return null;
    boolean isPurge = path.equals(TestPages.PURGE);
    boolean isHonored =
        isPurge && List.of("true").equals(target.allParameters().get(DryRunParameter.NAME));
    if (DryRunParameter.isSet(target) && !isHonored)
      return isPurge
          ? "Expected dryRun=true or dryRun=false, once and in this spelling. Nothing was changed"
          : "Expected no dryRun parameter, because this request has no dry run. Nothing was changed";
    List<String> unknown = DryRunParameter.others(target);
    boolean deletes = isPurge || (method.equals("DELETE") && BackupPages.has(path));
    if (!deletes || unknown.isEmpty()) return null;
    return "Expected no unknown parameter in a request that deletes data, but got '%s'. Nothing was changed"
        .formatted(unknown.getFirst());
  }
}
