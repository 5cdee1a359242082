package io.skep.camunda7.deployment;

import io.skep.api.model.Deployed;
import io.skep.api.model.Deployment;
import io.skep.api.model.Resource;
import io.skep.camunda7.api.JobControl;
import io.skep.spring.client.SkepClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationContext;

/// Converts and deploys files for `RepositoryService.createDeployment`. Thread-safe.
public final class RuntimeDeployer {
  private final SkepClient client;
  private final Deployer deployer;
  private final ApplicationModels models;
  private final Map<String, Object> options;
  private final String prefix;

  /// Makes the application serve what it, or another replica of it, has deployed this way before.
  ///
  /// @param options further fields of the request `POST /v2/conversions`
  public RuntimeDeployer(
      SkepClient client,
      ApplicationModels models,
      Map<String, Object> options,
      JobControl control,
      ApplicationContext context) {
    this.client = client;
    deployer = new Deployer(client, Duration.ZERO, control);
    this.models = models;
    this.options = options;
    List<String> packages =
        AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of();
    String application =
        context.getEnvironment().getProperty("spring.application.name", packages.toString());
    prefix = DeploymentRecord.PREFIX + DeploymentRecord.hash(application) + "-";
    models.follow(prefix);
  }

  /// A deployment.
  ///
  /// @param isNew false if the cluster has returned existing versions, such as those of a release
  public record Result(Originals.Recorded entry, boolean isNew) {}

  public ApplicationModels models() {
    return models;
  }

  /// Deploys the models among the record's files, and has the workers serve them.
  ///
  /// @param neighbours further files whose decisions and forms the models may name
  /// @param reusesVersions whether unchanged files keep their versions
  /// @throws IllegalStateException if a model has an error, or if a request fails
  public Result deploy(
      DeploymentRecord record, Map<String, byte[]> neighbours, boolean reusesVersions) {
    var files = new TreeMap<>(models.originals().files());
    files.putAll(neighbours);
    files.keySet().removeIf(name -> !name.matches(".*\\.(dmn|dmn11\\.xml|form)"));
    files.putAll(record.files());
    files.keySet().removeIf(name -> !ModelFiles.isModel(name));
    Map<String, byte[]> converted = deployer.convert(files, options, record.files().keySet());
    var response = new Deployment(deployer.deploy(record.addTo(converted, prefix, reusesVersions)));
    // The record is the only file that is not a model.
    Deployed stored =
        response.deployments().stream().filter(Deployed::hasResource).findFirst().orElseThrow();
    boolean isNew = response.unchangedKeys().isEmpty();
    var entry =
        isNew
            ? new Originals.Recorded(
                Long.parseLong(response.deploymentKey()),
                Long.parseLong(stored.resource().resourceKey()),
                stored.resource().resourceName())
            : Originals.Recorded.of(
                new Resource(client.get("/v2/resources/" + stored.resource().resourceKey())));
    models.add(entry, record, converted);
    return new Result(entry, isNew);
  }
}
