package io.skep.domain.engine.process.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A job as its worker gets it.
///
/// @param deadlineMs until when the worker has it, epoch milliseconds
/// @param tags of its process instance
/// @param extras `null` for nearly all
public record ActivatedJob(
    long key,
    String type,
    long processInstanceKey,
    String bpmnProcessId,
    int processDefinitionVersion,
    long processDefinitionKey,
    String elementId,
    long elementInstanceKey,
    JsonObject customHeaders,
    String worker,
    int retries,
    long deadlineMs,
    JsonObject variables,
    String tenantId,
    JobKind kind,
    List<String> tags,
    Extras extras) {

  /// The name among an activation's `fetchVariables` that asks for [#rules] and
  /// [#typeHasRetryPolicy].
  public static final String FETCH_RULES = "skep:rules";

  /// What few jobs have.
  ///
  /// @param leaseToken empty without a lease
  /// @param businessId empty if there is none
  /// @param secrets see [ActivatedJob#secrets]
  /// @param rules see [ActivatedJob#rules]
  public record Extras(
      int priority,
      String leaseToken,
      String businessId,
      List<SecretSlot> secrets,
      @Nullable ModelRules rules,
      boolean typeHasRetryPolicy) {
    /// The extras of a job, `null` if it has none.
    public static Extras of(int priority, String leaseToken, String businessId) {
      if (priority == 0 && leaseToken.isEmpty() && businessId.isEmpty()) return null;
      return new Extras(priority, leaseToken, businessId, List.of(), null, false);
    }
  }

  /// The same job with other variables and extras.
  ///
  /// @param extras `null` for none
  public ActivatedJob with(JsonObject variables, Extras extras) {
    return new ActivatedJob(
        key,
        type,
        processInstanceKey,
        bpmnProcessId,
        processDefinitionVersion,
        processDefinitionKey,
        elementId,
        elementInstanceKey,
        customHeaders,
        worker,
        retries,
        deadlineMs,
        variables,
        tenantId,
        kind,
        tags,
        extras);
  }

  /// Jobs with a higher one are handed out before; 0 by default.
  public int priority() {
    return extras == null ? 0 : extras.priority();
  }

  /// What its worker has to send when it ends the job; empty without a lease.
  public String leaseToken() {
    return extras == null ? "" : extras.leaseToken();
  }

  /// That of its process instance when the job was made; empty if there was none.
  public String businessId() {
    return extras == null ? "" : extras.businessId();
  }

  /// Where its variables have secrets: ascending, in bytes of their JSON. A partition answers with
  /// references there, and the gateway replaces them by values.
  public List<SecretSlot> secrets() {
    return extras == null ? List.of() : extras.secrets();
  }

  /// The same job with other variables, and the [#secrets] in these.
  public ActivatedJob withSecrets(JsonObject variables, List<SecretSlot> secrets) {
    return with(
        variables,
        new Extras(priority(), leaseToken(), businessId(), secrets, rules(), typeHasRetryPolicy()));
  }

  /// The effective rules of its process version; `null` without [#FETCH_RULES].
  public @Nullable ModelRules rules() {
    return extras == null ? null : extras.rules();
  }

  /// Whether its job type had a [RetryPolicy] at the activation; false if [#rules] is `null`.
  public boolean typeHasRetryPolicy() {
    return extras != null && extras.typeHasRetryPolicy();
  }

  /// The same job with what [#FETCH_RULES] asks for. This does not change its [#answerBytes].
  public ActivatedJob withRules(ModelRules rules, boolean typeHasRetryPolicy) {
    return with(
        variables,
        new Extras(priority(), leaseToken(), businessId(), secrets(), rules, typeHasRetryPolicy));
  }

  /// The values that the gateway has filled in, for a worker that keeps them out of what it
  /// reports.
  public List<String> secretValues() {
    var values = new ArrayList<String>();
    for (SecretSlot slot : secrets()) {
      String json = '"' + new String(variables.text(), slot.at(), slot.length(), UTF_8) + '"';
      values.add(Json.unquote(json.getBytes(UTF_8)));
    }
    return values;
  }

  /// What a slot takes beside its name.
  private static final int SLOT_BYTES = 16;

  /// What a job takes beside its texts, variables and headers, in any encoding of ours: 76 bytes on
  /// the way between brokers and gateways, up to 200 on the way to clients, with a lease token.
  private static final int FIXED_BYTES = 256;

  /// How many bytes it takes in an answer at most. Every replica must come to the same number, so
  /// it is not measured by encoding it: the encoding may change with a release.
  public int answerBytes() {
    long bytes =
        FIXED_BYTES
            + (long) variables.textLength()
            + customHeaders.textLength()
            + utf8Bytes(type)
            + utf8Bytes(worker)
            + utf8Bytes(elementId)
            + utf8Bytes(bpmnProcessId)
            + utf8Bytes(tenantId)
            + utf8Bytes(businessId());
    for (String tag : tags) bytes += 2 + utf8Bytes(tag);
    if (extras != null)
      for (SecretSlot slot : extras.secrets()) bytes += SLOT_BYTES + slot.name().length();
    return (int) Math.min(bytes, Integer.MAX_VALUE);
  }

  private static int utf8Bytes(String text) {
    int bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      // A pair of surrogates takes four bytes together.
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }
}
