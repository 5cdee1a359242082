package io.skep.gateway.secret;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.secret.SecretCommand.Withheld;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.gateway.secret.SecretLookups.Absent;
import io.skep.gateway.secret.SecretLookups.Found;
import io.skep.gateway.secret.SecretLookups.Name;
import io.skep.gateway.secret.SecretLookups.Value;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Implements [JobSecrets]: looks up the values through [SecretLookups], and returns the jobs that
/// cannot be delivered to their partition.
final class JobSecretsUseCase implements JobSecrets {
  private final SecretLookups lookups;
  private final CommandGateway commands;

  @Inject
  JobSecretsUseCase(SecretLookups lookups, CommandGateway commands) {
    this.lookups = lookups;
    this.commands = commands;
  }

  @Override
  public void fill(Reply reply, int maxBytes, Consumer<Reply> next) {
    var answer = (JobsActivated) ((Reply.Answered) reply).answer();
    var names = new LinkedHashSet<Name>();
    for (ActivatedJob job : answer.jobs()) {
      for (SecretSlot slot : job.secrets()) names.add(new Name(job.tenantId(), slot.name()));
    }
    var _ = lookups.find(names).thenAccept(found -> deal(answer, found, maxBytes, next));
  }

  private void deal(
      JobsActivated answer, Map<Name, Found> found, int maxBytes, Consumer<Reply> next) {
    var filled = new ArrayList<ActivatedJob>();
    var surplus = new ArrayList<ActivatedJob>();
    var withheld = new ArrayList<Withheld>();
    long room = maxBytes;
    for (ActivatedJob job : answer.jobs()) {
      var values = new ArrayList<byte[]>();
      Absent absent = collect(job, found, values);
      long bytes = absent == null ? bytesWith(job, values) : 0;
      if (absent != null) {
        withheld.add(
            new Withheld(job.key(), job.deadlineMs(), absent.problem(), absent.isFailure()));
      } else if (bytes > maxBytes) {
        withheld.add(new Withheld(job.key(), job.deadlineMs(), tooLarge(job, maxBytes), false));
      } else if (bytes > room) {
        surplus.add(job);
      } else {
        room -= bytes;
        filled.add(values.isEmpty() ? job : with(job, values));
      }
    }
    // If a command fails, its jobs become available again after their timeout.
    if (!surplus.isEmpty()) commands.send(YieldJobs.of(surplus), 0, _ -> {});
    boolean mayBeMore = answer.truncated() || filled.size() < answer.jobs().size();
    var reply = new Reply.Answered(new JobsActivated(filled, mayBeMore));
    if (filled.isEmpty()) {
      // The next activation follows immediately, so the partition must withhold these jobs first.
      commands.send(new WithholdJobs(withheld), 0, _ -> next.accept(reply));
      return;
    }
    if (!withheld.isEmpty()) commands.send(new WithholdJobs(withheld), 0, _ -> {});
    next.accept(reply);
  }

  /// Adds the value of each slot as a JSON text.
  ///
  /// @return why there is none for one of them, `null` if all are there
  private static @Nullable Absent collect(
      ActivatedJob job, Map<Name, Found> found, List<byte[]> values) {
    var quoted = new HashMap<String, byte[]>();
    for (SecretSlot slot : job.secrets()) {
      switch (requireNonNull(found.get(new Name(job.tenantId(), slot.name())))) {
        case Value value ->
            values.add(quoted.computeIfAbsent(slot.name(), _ -> Json.quote(value.text)));
        case Absent absent -> {
          return absent;
        }
      }
    }
    return null;
  }

  private static long bytesWith(ActivatedJob job, List<byte[]> values) {
    long bytes = job.answerBytes();
    for (int i = 0; i < values.size(); i++)
      bytes += values.get(i).length - 2 - job.secrets().get(i).length();
    return bytes;
  }

  /// The message omits the job's size, which would reveal the size of the secrets.
  private static String tooLarge(ActivatedJob job, int maxBytes) {
    return "Expected job '%d' to fit into a message of %d bytes, but with its secrets it does not. Configure its worker to fetch only the variables that it needs, then resolve the incident"
        .formatted(job.key(), maxBytes);
  }

  private static ActivatedJob with(ActivatedJob job, List<byte[]> values) {
    byte[] variables = job.variables().text();
    var out = new ByteArrayOutputStream(variables.length);
    var slots = new ArrayList<SecretSlot>();
    int copied = 0;
    for (int i = 0; i < values.size(); i++) {
      SecretSlot slot = job.secrets().get(i);
      int length = values.get(i).length - 2;
      out.write(variables, copied, slot.at() - copied);
      slots.add(new SecretSlot(slot.name(), out.size(), length));
      out.write(values.get(i), 1, length);
      copied = slot.at() + slot.length();
    }
    out.write(variables, copied, variables.length - copied);
    return job.withSecrets(JsonObject.ofCanonical(out.toByteArray()), slots);
  }
}
