package io.skep.domain.engine.process.job.quota;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.quota.QuotaCommand.SurveyJobs;
import io.skep.domain.engine.process.job.quota.QuotaEvent.JobTagged;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Gives the jobs of a limited type their [LimitTag]. Jobs that are older than the limit are
/// visited one per step, since each may have to be loaded: first the activated jobs of all types,
/// then, if the limit has a key, the waiting jobs of its type.
final class JobTagging {
  private static final int AT_WORKERS = 0;
  private static final int WAITING = 1;
  private static final int LEASED = 2;

  private JobTagging() {}

  static void begin(Quota quota, Turn turn) {
    turn.then(new SurveyJobs(quota.queue, quota.epoch, AT_WORKERS, Long.MIN_VALUE, 0));
  }

  static void step(SurveyJobs step, Quota quota, Turn turn) {
    if (step.epoch() != quota.epoch) return;
    if (step.part() == AT_WORKERS) nextAtWorker(step, quota, turn);
    else nextWaiting(step, quota, turn);
  }

  private static void nextAtWorker(SurveyJobs step, Quota quota, Turn turn) {
    DueIndex.Due next = turn.state().due().after(DueIndex.Kind.JOB, step.order(), step.afterKey());
    if (next != null) {
      Job job = turn.state().jobs().get(next.key());
      if (job.origin().plainQueue().equals(quota.queue)) tag(job, quota, turn);
      turn.then(new SurveyJobs(quota.queue, quota.epoch, AT_WORKERS, next.atMs(), next.key()));
      return;
    }
    // The first report must include how long workers may hold these jobs.
    Quotas.settle(turn);
    var shares = new Shares(quota, turn);
    shares.editHolding().isCounting = false;
    shares.beginAnew();
    shares.finish();
    if (quota.limit.isKeyed())
      turn.then(new SurveyJobs(quota.queue, quota.epoch, WAITING, Integer.MAX_VALUE, 0));
  }

  private static void nextWaiting(SurveyJobs step, Quota quota, Turn turn) {
    String queue = step.part() == WAITING ? quota.queue : Leases.queueOf(quota.queue);
    Job job =
        turn.state()
            .jobs()
            .nextActivatable(List.of(queue), null, (int) step.order(), step.afterKey());
    if (job != null) {
      tag(job, quota, turn);
      turn.then(
          new SurveyJobs(quota.queue, quota.epoch, step.part(), job.priority(), job.position()));
    } else if (step.part() == WAITING) {
      turn.then(new SurveyJobs(quota.queue, quota.epoch, LEASED, Integer.MAX_VALUE, 0));
    }
  }

  /// Tags a job so that the limit counts it, unless it is already tagged or needs no tag yet.
  static void tag(Job job, Quota quota, Turn turn) {
    LimitTag tag = job.origin().tag();
    if (tag != null && tag.epoch() == quota.epoch) return;
    boolean isKeyed = quota.limit.isKeyed();
    if (job.state() != JobState.ACTIVATED && !(isKeyed && turn.state().jobs().isActivatable(job)))
      return;
    long group = isKeyed ? groupOf(job, quota.limit.key(), turn) : Pools.TYPE;
    turn.append(new JobTagged(job.key(), new LimitTag(quota.epoch, group)));
  }

  /// Jobs that lack the variable are one group, with those where it is `null`.
  private static long groupOf(Job job, String key, Turn turn) {
    String[] names = key.split("\\.", -1);
    JsonObject at = Variables.visible(job.elementInstanceKey(), List.of(names[0]), turn);
    byte[] value = Json.nullValue();
    for (String name : names) {
      int member = at.indexOf(name);
      value = member < 0 ? Json.nullValue() : at.value(member);
      at = value[0] == '{' ? JsonObject.ofCanonical(value) : JsonObject.empty();
    }
    // 7 and "7" are the same customer, as they are the same correlation key.
    String text = value[0] == '"' ? Json.unquote(value) : new String(value, UTF_8);
    return Math.max(1, new Fingerprints().of(text) & Pools.MOST_GROUP);
  }
}
