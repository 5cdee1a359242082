package io.skep.port.in;

import java.util.List;

/// What an erasure's final search has found. It contains none of the values that were searched for.
///
/// @param searchedValues how many values the search looked for
/// @param tenantIds the tenants that were searched; empty for all
/// @param remaining where the values, or the erased data, still are
/// @param notSearched the places that may contain them without being listed, as phrases for people
public record ErasureReceipt(
    int searchedValues,
    List<String> tenantIds,
    List<Remaining> remaining,
    List<String> notSearched) {
  /// The most keys that are listed for one place and reason.
  public static final int MAX_KEYS = 100;

  /// Whether the erasure's batch operations were still running when the receipt was written.
  public boolean isDeletionPending() {
    return remaining.stream().anyMatch(each -> each.reason() == Reason.DELETION_PENDING);
  }

  /// The items in one place that remain for the same reason.
  ///
  /// @param place the name of a search of the REST API, such as `variables`, or of another store
  /// @param keys of the process instances that the items belong to, or else of the items; at most
  ///   [#MAX_KEYS]
  /// @param untilMs when the last item expires, epoch milliseconds; 0 if one has no such time
  public record Remaining(
      String place, Reason reason, int count, List<String> keys, long untilMs) {}

  /// Why data remains.
  public enum Reason {
    RUNNING("The process instance is still running. Cancel it, and erase again"),
    DELETION_PENDING("The erasure's batch operation has not finished yet"),
    NOT_SELECTED("The erasure did not select it. To remove it, erase by value"),
    PART_OF_WORD(
        "The value is only a part of a longer word. If that is the same person's, erase by that word"),
    USER_NAME(
        "The value names a user or worker who handled the instance. To remove it, erase the instance by its key"),
    SHARED("Another process instance or a cluster variable refers to the document"),
    RETAINED("It cannot be erased, and expires with its retention period"),
    MANAGED(
        "An erasure does not change settings, users, saved views or deployed files. Change or delete it yourself"),
    IN_OPERATION(
        "A batch operation has the value in its variable or reason. Let it end or stop it, and erase again"),
    FILES_PENDING("The brokers are still replacing their files"),
    IN_BACKUP(
        "Backups are not changed. A restore erases the same items again, but not data that had already expired or was deleted"),
    IN_BACKUP_WITHOUT_RECORD(
        "Backups are not changed, and this request left no record in the backup store. Unless an earlier erasure of the same data did, erase again after a restore");

    private final String explanation;

    Reason(String explanation) {
      this.explanation = explanation;
    }

    /// The reason and what to do about it, for people.
    public String explanation() {
      return explanation;
    }
  }
}
