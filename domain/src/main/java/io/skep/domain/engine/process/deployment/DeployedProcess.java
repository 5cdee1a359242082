package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.ModelRules;
import org.jspecify.annotations.Nullable;

/// A version of a process.
///
/// @param version counts from 1 for each process id of a tenant
/// @param key the process definition key
/// @param duplicate whether the deployment found it unchanged, so that no new version was made
/// @param namesSecrets whether its input mappings have `camunda.secrets.NAME`. Not of one that was
///   deployed before there were secrets: there such a path stays `null`
/// @param rules `null` if it has those of the cluster's [UpgradeOrigin]
public record DeployedProcess(
    String bpmnProcessId,
    int version,
    long key,
    Resource resource,
    String tenantId,
    boolean duplicate,
    boolean namesSecrets,
    @Nullable ModelRules rules) {
  private static final byte[] NOTHING = {};

  // Bits of what was once a flag.
  private static final int DUPLICATE = 1;
  private static final int NAMES_SECRETS = 2;
  private static final int HAS_RULES = 4;

  /// One that names no secrets, and has stored no rules.
  public DeployedProcess(
      String bpmnProcessId,
      int version,
      long key,
      Resource resource,
      String tenantId,
      boolean duplicate) {
    this(bpmnProcessId, version, key, resource, tenantId, duplicate, false, null);
  }

  DeployedProcess asDuplicate() {
    return new DeployedProcess(
        bpmnProcessId, version, key, resource, tenantId, true, namesSecrets, rules);
  }

  DeployedProcess with(Resource file) {
    return new DeployedProcess(
        bpmnProcessId, version, key, file, tenantId, duplicate, namesSecrets, rules);
  }

  /// Without the file's content, for those who only want to know of it.
  DeployedProcess withoutContent() {
    return with(new Resource(resource.name(), NOTHING));
  }

  public void write(StateWriter out) {
    out.writeText(bpmnProcessId)
        .writeInt(version)
        .writeLong(key)
        .writeText(resource.name())
        .writeBytes(resource.content())
        .writeText(tenantId)
        .writeByte(
            (duplicate ? DUPLICATE : 0)
                | (namesSecrets ? NAMES_SECRETS : 0)
                | (rules == null ? 0 : HAS_RULES));
    if (rules != null) out.writeByte(rules.number());
  }

  public static DeployedProcess read(StateReader in) {
    String id = in.readText();
    int version = in.readInt();
    long key = in.readLong();
    var resource = new Resource(in.readText(), in.readBytes());
    String tenantId = in.readText();
    int bits = in.readByte();
    return new DeployedProcess(
        id,
        version,
        key,
        resource,
        tenantId,
        (bits & DUPLICATE) != 0,
        (bits & NAMES_SECRETS) != 0,
        (bits & HAS_RULES) == 0 ? null : Numbered.of(in.readByte(), ModelRules.values()));
  }
}
