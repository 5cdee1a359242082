package io.skep.converter.application;

import io.skep.converter.ConversionOptions;
import io.skep.converter.Converter;
import io.skep.converter.DeploymentCheck;
import io.skep.converter.application.Verdict.Item;
import io.skep.converter.application.Verdict.Topic;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;

/// Reads an application's build files, properties, source code and models, and gives one verdict.
public final class ApplicationCheck {
  private final ConversionOptions options;
  private final DeploymentCheck check;

  /// @param options the models are converted with these, but always as the starter converts them
  public ApplicationCheck(ConversionOptions options, DeploymentCheck check) {
    this.options = options;
    this.check = check;
  }

  /// Whether a directory with this file holds an application, and not only models.
  public static boolean showsApplication(Path file) {
    return MavenBuild.reads(file) || GradleBuild.isScript(file) || Sources.isSource(file);
  }

  /// Checks one application, which may have several modules. Reads the build files of parent
  /// directories too. A file that cannot be read becomes an item, and causes no exception.
  ///
  /// @param files all files in the directory, without the output of builds
  public Verdict verdictOf(Path directory, List<Path> files) {
    var found = new LinkedHashSet<Item>();
    var sources = new Sources(files, new Items(Topic.CODE, found));
    var build = new BuildCheck(directory, files, sources, new Items(Topic.BUILD, found));
    build.check();
    new PropertyCheck(new Items(Topic.PROPERTIES, found)).check(files);
    sources.check();
    var beans = new HashSet<>(options.beans());
    beans.addAll(sources.beans());
    var converter = new Converter(options.withStarter(beans), check);
    new ModelCheck(files, sources, build, new Items(Topic.MODELS, found))
        .check(directory, converter);
    return new Verdict(
        directory,
        build.springBootVersions(),
        build.vendors(),
        found.stream().sorted(Comparator.comparing(Item::topic)).toList());
  }
}
