package io.skep.domain.engine.process.job.type;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.kernel.setting.SettingTable;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeProcessPause;
import io.skep.domain.engine.process.job.type.JobTypeEvent.JobTypeChanged;
import io.skep.domain.engine.process.job.type.JobTypeEvent.ProcessPauseChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The settings of job types and the paused processes. Few, so they are copied with each change.
/// Only [io.skep.domain.engine.State#apply] calls apply.
public final class JobTypeTable {
  /// Changes are sent one type or process at a time, because the receiver has to act on each.
  public static final ClusterSetting<Content> SETTING =
      ClusterSetting.of(
              "job-types", Content.of(Map.of(), Map.of()), JobTypeTable::write, JobTypeTable::read)
          .sentAs(JobTypeTable::messages)
          .recoveredBy(
              SettingRecovery.from(Source.NEWEST, JobTypeRepairs::adopt)
                  .delaying(JobTypeCommand.class));

  private final SettingTable clusterSettings;

  /// The value of [#SETTING].
  ///
  /// @param settings by queue, sorted
  /// @param paused by qualified process id, sorted
  /// @param types of all settings, without their tenants
  public record Content(
      Map<String, JobTypeSetting> settings, Map<String, PausedProcess> paused, Set<String> types) {
    static Content of(Map<String, JobTypeSetting> settings, Map<String, PausedProcess> paused) {
      return new Content(
          settings,
          paused,
          settings.values().stream().map(JobTypeSetting::type).collect(Collectors.toSet()));
    }
  }

  public JobTypeTable(SettingTable clusterSettings) {
    this.clusterSettings = clusterSettings;
  }

  private Content content() {
    return clusterSettings.get(SETTING);
  }

  /// Whether nothing is set and nothing is paused.
  public boolean isEmpty() {
    return content().settings.isEmpty() && content().paused.isEmpty();
  }

  /// `null` if nothing is set.
  ///
  /// @param plainQueue see [JobOrigin#plainQueue]
  public @Nullable JobTypeSetting get(String plainQueue) {
    return content().settings.get(plainQueue);
  }

  /// The setting of a job's type, `null` if there is none. Allocates nothing for other types.
  public @Nullable JobTypeSetting of(JobOrigin job) {
    return content().types.contains(job.type()) ? get(job.plainQueue()) : null;
  }

  /// By tenant and type, those of the default tenant last.
  public List<JobTypeSetting> all() {
    return List.copyOf(content().settings.values());
  }

  public List<PausedProcess> pausedProcesses() {
    return List.copyOf(content().paused.values());
  }

  public boolean hasPausedProcesses() {
    return !content().paused.isEmpty();
  }

  public boolean isPaused(String bpmnProcessId, String tenantId) {
    return hasPausedProcesses()
        && content().paused.containsKey(Tenants.qualify(bpmnProcessId, tenantId));
  }

  public void apply(JobTypeEvent event) {
    var settings = new TreeMap<>(content().settings);
    var paused = new TreeMap<>(content().paused);
    switch (event) {
      case JobTypeChanged(_, JobTypeSetting setting) -> {
        if (setting.isNone()) settings.remove(setting.queue());
        else settings.put(setting.queue(), setting);
      }
      case ProcessPauseChanged(_, PausedProcess process, boolean isPaused) -> {
        if (isPaused) paused.put(nameOf(process), process);
        else paused.remove(nameOf(process));
      }
    }
    clusterSettings.set(SETTING, Content.of(settings, paused));
  }

  private static String nameOf(PausedProcess process) {
    return Tenants.qualify(process.bpmnProcessId(), process.tenantId());
  }

  private static List<Command> messages(Content content) {
    var messages = new ArrayList<Command>();
    for (JobTypeSetting each : content.settings.values()) messages.add(new DistributeJobType(each));
    for (PausedProcess each : content.paused.values())
      messages.add(new DistributeProcessPause(each, true));
    return messages;
  }

  private static void write(Content content, StateWriter head) {
    var out = new StateWriter().writeInt(content.settings.size());
    for (JobTypeSetting each : content.settings.values())
      RecordForm.of(JobTypeSetting.class).write(each, out);
    out.writeInt(content.paused.size());
    for (PausedProcess each : content.paused.values())
      RecordForm.of(PausedProcess.class).write(each, out);
    head.writeBytes(out.toBytes());
  }

  private static Content read(StateReader head) {
    var in = new StateReader(head.readBytes());
    var settings = new TreeMap<String, JobTypeSetting>();
    var paused = new TreeMap<String, PausedProcess>();
    for (int i = in.readCount(); i > 0; i--) {
      JobTypeSetting setting = RecordForm.of(JobTypeSetting.class).read(in);
      settings.put(setting.queue(), setting);
    }
    for (int i = in.readCount(); i > 0; i--) {
      PausedProcess process = RecordForm.of(PausedProcess.class).read(in);
      paused.put(nameOf(process), process);
    }
    return Content.of(settings, paused);
  }
}
