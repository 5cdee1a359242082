package io.skep.adapter.rest.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

/// Reads the commands of rollouts from JSON, and writes their status.
final class RolloutJson {
  private static final String VERSION = "version";
  private static final String EXPECTED = "expectedDefaultVersion";
  private static final int DEFAULT_MIN_INSTANCES = 20;

  /// Longer numbers are refused before they are parsed, which takes quadratic time.
  private static final int MAX_NUMBER_CHARS = 40;

  private RolloutJson() {}

  static RollOutVersion rollOut(String tenantId, String id, JsonBody body) {
    RollOutRelease terms = rollOut(0, body);
    return new RollOutVersion(
        tenantId,
        id,
        positive(body, VERSION, 0),
        positive(body, EXPECTED, 0),
        terms.share(),
        terms.condition(),
        terms.keepsCondition(),
        terms.guard(),
        terms.keepsGuard());
  }

  static RollOutRelease rollOut(long deploymentKey, JsonBody body) {
    String condition = body.text("condition");
    // An unset variable in a script must not remove the condition.
    if (condition != null && condition.isBlank())
      throw body.unreadable("condition", "a FEEL expression, or null to remove it");
    return new RollOutRelease(
        deploymentKey,
        body.omits("percent") ? RollOutVersion.KEEP_SHARE : share(body, "percent"),
        condition == null ? "" : condition,
        body.omits("condition"),
        body.has("guard") ? guard(body.child("guard")) : null,
        body.omits("guard"));
  }

  static PromoteVersion promotion(String tenantId, String id, JsonBody body) {
    return new PromoteVersion(
        tenantId, id, positive(body, VERSION, 0), positive(body, EXPECTED, 0));
  }

  static RollBackToVersion rollback(String tenantId, String id, JsonBody body) {
    return new RollBackToVersion(
        tenantId, id, positive(body, VERSION, 0), positive(body, EXPECTED, 0));
  }

  private static RolloutGuard guard(JsonBody guard) {
    if (!guard.has("maxIncidentPercent")) throw guard.missing("maxIncidentPercent");
    return new RolloutGuard(
        share(guard, "maxIncidentPercent"), positive(guard, "minInstances", DEFAULT_MIN_INSTANCES));
  }

  /// In a command, a version of 0 means that none was given.
  private static int positive(JsonBody body, String name, int otherwise) {
    int number = body.smallNumber(name, otherwise);
    if (body.has(name) && number < 1) throw body.unreadable(name, "a whole number of 1 or more");
    return number;
  }

  /// A percentage in hundredths.
  private static int share(JsonBody body, String name) {
    byte[] value = body.value(name);
    int share = value == null || value.length > MAX_NUMBER_CHARS ? -1 : hundredths(value);
    if (share < 0 || share > Rollout.ALL)
      throw body.unreadable(name, "a number from 0 to 100 with at most two decimals");
    return share;
  }

  /// Returns -1 if the value is not a whole number of hundredths.
  private static int hundredths(byte[] json) {
    try {
      return new BigDecimal(new String(json, UTF_8)).scaleByPowerOfTen(2).intValueExact();
    } catch (NumberFormatException | ArithmeticException _) {
      return -1;
    }
  }

  static Response ofAll(List<ReleaseStatus> statuses) {
    var out = new JsonWriter().open().openArray("items");
    for (ReleaseStatus status : statuses) write(status, out);
    return Response.json(out.closeArray().close());
  }

  static Response of(ReleaseStatus status) {
    var out = new JsonWriter();
    write(status, out);
    return Response.json(out);
  }

  private static void write(ReleaseStatus status, JsonWriter out) {
    out.open()
        .text("processDefinitionId", status.bpmnProcessId())
        .text("tenantId", status.tenantId());
    ListedVersion current = status.defaultVersion();
    if (current == null) out.nothing("defaultVersion");
    else write(current, out.open("defaultVersion")).close();
    out.openArray("withheldVersions");
    for (ReleaseStatus.Withheld each : status.withheld())
      write(each.listed(), out.open())
          .text("state", each.isStaged() ? "STAGED" : "ROLLED_BACK")
          .close();
    out.closeArray();
    Rollout rollout = status.rollout();
    if (rollout == null) out.nothing("rollout");
    else write(rollout, status, open(rollout, out)).close();
    out.texts("warnings", status.warnings()).close();
  }

  private static JsonWriter write(ListedVersion version, JsonWriter out) {
    out.number(VERSION, version.version())
        .key("processDefinitionKey", version.key())
        .textOrNull("versionTag", version.tag());
    return version.deploymentKey() == 0 ? out : out.key("deploymentKey", version.deploymentKey());
  }

  private static JsonWriter write(Rollout rollout, ReleaseStatus status, JsonWriter out) {
    ListedVersion candidate =
        status.withheld().stream()
            .map(ReleaseStatus.Withheld::listed)
            .filter(each -> each.key() == rollout.candidateKey())
            .findAny()
            .orElseGet(() -> new ListedVersion(rollout.version(), rollout.candidateKey(), "", 0));
    if (rollout.deploymentKey() != 0) out.bool("isOfRelease", true);
    return writeTerms(rollout, status.figures(), write(candidate, out));
  }

  /// Opens the property `rollout`, and writes its state.
  static JsonWriter open(Rollout rollout, JsonWriter out) {
    return out.open("rollout").text("state", rollout.isRunning() ? "RUNNING" : "STOPPED_BY_GUARD");
  }

  /// Writes what the rollouts of processes and of releases have in common.
  static JsonWriter writeTerms(Rollout rollout, RolloutFigures figures, JsonWriter out) {
    out.json("percent", percent(rollout.share())).textOrNull("condition", rollout.condition());
    RolloutGuard guard = rollout.guard();
    if (guard == null) out.nothing("guard");
    else
      out.open("guard")
          .json("maxIncidentPercent", percent(guard.maxShare()))
          .number("minInstances", guard.minInstances())
          .close();
    out.time("startDate", rollout.startedAtMs())
        .number("instances", figures.instances())
        .number("withIncidents", figures.withIncidents());
    if (!rollout.changedAtMs().isEmpty())
      out.texts(
          "changedDates",
          rollout.changedAtMs().stream().map(ms -> Instant.ofEpochMilli(ms).toString()).toList());
    return GuardStopJson.write(rollout, out);
  }

  private static byte[] percent(int share) {
    return BigDecimal.valueOf(share, 2).stripTrailingZeros().toPlainString().getBytes(UTF_8);
  }
}
