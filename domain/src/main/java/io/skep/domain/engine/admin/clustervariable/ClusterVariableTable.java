package io.skep.domain.engine.admin.clustervariable;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent.ClusterVariableDeleted;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent.ClusterVariableSet;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.kernel.setting.SettingTable;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A partition's copy of all cluster variables, and the JSON view that expressions read. There are
/// few, so they are stored as one list in a cluster setting. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class ClusterVariableTable {
  private static final Comparator<ClusterVariable> ORDER =
      Comparator.comparing(ClusterVariable::tenantId).thenComparing(ClusterVariable::name);

  /// Changes are sent one variable at a time, and have events of their own for the history.
  public static final ClusterSetting<List<ClusterVariable>> SETTING =
      ClusterSetting.<List<ClusterVariable>>of(
              "cluster-variables",
              List.of(),
              (all, out) -> {
                writeValues(all, out);
                writeDescriptions(all, out);
              },
              in -> readDescriptions(readValues(in), in))
          .sentAs(all -> all.stream().<Command>map(DistributeClusterVariable::new).toList())
          .recoveredBy(
              SettingRecovery.from(Source.NEWEST, ClusterVariableRepairs::adopt)
                  .delaying(ClusterVariableCommand.class));

  private final SettingTable settings;

  /// Caches the JSON that expressions see, by tenant. Built on demand from [#textsOf].
  private final Map<String, byte[]> texts = new HashMap<>();

  private List<ClusterVariable> textsOf = List.of();

  public ClusterVariableTable(SettingTable settings) {
    this.settings = settings;
  }

  public void apply(ClusterVariableEvent event) {
    ClusterVariable variable = event.variable();
    var next = new ArrayList<ClusterVariable>(all().size() + 1);
    for (ClusterVariable each : all())
      if (!each.is(variable.name(), variable.tenantId())) next.add(each);
    switch (event) {
      case ClusterVariableSet _ -> next.add(variable);
      case ClusterVariableDeleted _ -> {}
    }
    next.sort(ORDER);
    settings.set(SETTING, List.copyOf(next));
  }

  /// All variables, sorted by tenant and name.
  public List<ClusterVariable> all() {
    return settings.get(SETTING);
  }

  /// The variable, or `null` if there is none.
  ///
  /// @param tenantId empty for all
  @Nullable ClusterVariable find(String name, String tenantId) {
    for (ClusterVariable each : all()) if (each.is(name, tenantId)) return each;
    return null;
  }

  /// Whether the variable that a tenant's expressions see as `camunda.vars.GROUP.NAME` holds
  /// secrets.
  public boolean holdsSecrets(String group, String name, String tenantId) {
    ClusterVariable own = tenantId.isEmpty() ? null : find(name, tenantId);
    ClusterVariable seen =
        switch (group) {
          case "cluster" -> find(name, "");
          case "tenant" -> own;
          case "env" -> own == null ? find(name, "") : own;
          default -> null;
        };
    return seen != null && seen.holdsSecrets();
  }

  /// The total size of all variables in bytes, if this variable were added or replaced.
  long bytesWith(ClusterVariable variable) {
    long bytes = bytes(variable);
    for (ClusterVariable each : all())
      if (!each.is(variable.name(), variable.tenantId())) bytes += bytes(each);
    return bytes;
  }

  private static long bytes(ClusterVariable variable) {
    int metadata = variable.metadata().isEmpty() ? 0 : variable.metadata().text().length;
    return (long) variable.name().length() + variable.value().length + metadata;
  }

  /// Returns the JSON that a tenant's expressions see as `camunda.vars`. `cluster` has the global
  /// variables, `tenant` the tenant's, and `env` both, with the tenant's taking precedence. Returns
  /// `null` if there are no variables at all.
  @SuppressWarnings("ReferenceEquality") // each change replaces the list
  public byte @Nullable [] textFor(String tenantId) {
    if (textsOf != all()) {
      textsOf = all();
      texts.clear();
    }
    return textsOf.isEmpty() ? null : texts.computeIfAbsent(tenantId, id -> text(id, _ -> true));
  }

  /// Returns the same JSON with only the variables whose names `isSeen` accepts.
  public byte @Nullable [] textFor(String tenantId, Predicate<String> isSeen) {
    return all().isEmpty() ? null : text(tenantId, isSeen);
  }

  private byte[] text(String tenantId, Predicate<String> isSeen) {
    var cluster = new JsonObject.Builder();
    var tenant = new JsonObject.Builder();
    var env = new JsonObject.Builder();
    for (ClusterVariable each : all()) {
      if (!isSeen.test(each.name())) continue;
      boolean isOwn = each.tenantId().equals(tenantId) && !tenantId.isEmpty();
      if (isOwn) {
        tenant.append(each.name(), each.value());
        env.append(each.name(), each.value());
      } else if (each.tenantId().isEmpty()) {
        cluster.append(each.name(), each.value());
        if (tenantId.isEmpty() || find(each.name(), tenantId) == null)
          env.append(each.name(), each.value());
      }
    }
    return JsonObject.of(
            List.of("cluster", "tenant", "env"),
            List.of(cluster.build().text(), tenant.build().text(), env.build().text()))
        .text();
  }

  /// Writes the variables without what [#writeDescriptions] adds.
  public static void writeValues(List<ClusterVariable> all, StateWriter out) {
    out.writeInt(all.size());
    for (ClusterVariable each : all) {
      out.writeLong(each.key()).writeText(each.name()).writeText(each.tenantId());
      out.writeBytes(each.value());
    }
  }

  /// Reads what [#writeValues] wrote.
  public static List<ClusterVariable> readValues(StateReader in) {
    int count = in.readCount();
    var read = new ArrayList<ClusterVariable>();
    for (int i = 0; i < count; i++)
      read.add(new ClusterVariable(in.readLong(), in.readText(), in.readText(), in.readBytes()));
    return List.copyOf(read);
  }

  /// Writes the fields that logic version 7 added, in the order of [#writeValues].
  public static void writeDescriptions(List<ClusterVariable> all, StateWriter out) {
    for (ClusterVariable each : all)
      out.writeBoolean(each.holdsSecrets()).writeBytes(each.metadata().text());
  }

  /// Adds what [#writeDescriptions] wrote to the result of [#readValues].
  public static List<ClusterVariable> readDescriptions(List<ClusterVariable> all, StateReader in) {
    var read = new ArrayList<ClusterVariable>();
    for (ClusterVariable each : all)
      read.add(
          new ClusterVariable(
              each.key(),
              each.name(),
              each.tenantId(),
              each.value(),
              in.readBoolean(),
              JsonObject.ofCanonical(in.readBytes())));
    return List.copyOf(read);
  }
}
