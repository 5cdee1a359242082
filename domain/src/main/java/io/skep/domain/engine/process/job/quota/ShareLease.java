package io.skep.domain.engine.process.job.quota;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.Replayed;

/// This partition's lease on its shares of one job limit, and the state of its reports to partition
/// 1. Never changed once it is in an event. Times are as in [Share].
public final class ShareLease implements Stored {
  /// The number of the last report, and when it was sent.
  long report;

  long sentAtMs;

  /// The last report is unanswered. No other report is sent until the answer arrives.
  boolean isAwaiting;

  /// Partition 1 has an account of this partition. Otherwise the next report starts from scratch.
  boolean isKnown;

  /// A report must be sent even if no share has changed.
  boolean owesReport;

  /// Grants since the last report.
  int grants;

  /// Until when the shares may be used; 0 if they may not.
  long validUntilMs;

  /// The longest job timeout: as workers request it, as last reported, and as partition 1 has
  /// confirmed it. Partition 1 reserves the shares of an unreachable partition for that long.
  long holdMs;

  long toldHoldMs;
  long confirmedHoldMs;

  /// The jobs that were activated before the limit was set are not all counted yet.
  boolean isCounting;

  /// The group that got the last job, in entries with [Replayed#TURNS_ACROSS_PRIORITIES].
  long lastGroup;

  /// The group that got the last job of each priority. See [GroupTurns].
  long[] lastGroups = GroupTurns.NONE;

  /// No review runs before this time, after a fault in the engine.
  long postponedToMs;

  ShareLease() {}

  ShareLease copy() {
    var copy = new ShareLease();
    copy.report = report;
    copy.sentAtMs = sentAtMs;
    copy.isAwaiting = isAwaiting;
    copy.isKnown = isKnown;
    copy.owesReport = owesReport;
    copy.grants = grants;
    copy.validUntilMs = validUntilMs;
    copy.holdMs = holdMs;
    copy.toldHoldMs = toldHoldMs;
    copy.confirmedHoldMs = confirmedHoldMs;
    copy.isCounting = isCounting;
    copy.lastGroup = lastGroup;
    copy.lastGroups = lastGroups;
    copy.postponedToMs = postponedToMs;
    return copy;
  }

  @Override
  public void fields(Fields fields) {
    report = fields.number(1, report);
    sentAtMs = fields.number(2, sentAtMs);
    isAwaiting = fields.flag(3, isAwaiting);
    isKnown = fields.flag(4, isKnown);
    owesReport = fields.flag(5, owesReport);
    grants = fields.integer(6, grants);
    validUntilMs = fields.number(7, validUntilMs);
    holdMs = fields.number(8, holdMs);
    toldHoldMs = fields.number(9, toldHoldMs);
    confirmedHoldMs = fields.number(10, confirmedHoldMs);
    isCounting = fields.flag(11, isCounting);
    lastGroup = fields.number(12, lastGroup);
    postponedToMs = fields.number(13, postponedToMs);
    lastGroups = fields.numbers(14, lastGroups);
  }

  /// When the shares are to be renewed or have lapsed; [Long#MAX_VALUE] if there are none.
  long dueAtMs() {
    long lapseAtMs = validUntilMs == 0 ? Long.MAX_VALUE : validUntilMs;
    return isKnown && !isAwaiting ? Math.min(lapseAtMs, sentAtMs + Quotas.RENEW_MS) : lapseAtMs;
  }
}
