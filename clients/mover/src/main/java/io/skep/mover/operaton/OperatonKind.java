package io.skep.mover.operaton;

import io.skep.api.ClientException;
import io.skep.converter.ConversionOptions;
import io.skep.converter.Converter;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import io.skep.mover.source.SourceKind;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/// `skep instance import --from operaton URL`, and the same for Camunda 7.
public final class OperatonKind implements SourceKind {
  private static final String MODELS = "--models";
  private static final String KEY = "--correlation-key";
  private static final String KEY_OF = "--message-key";
  private static final String BEAN = "--bean";

  static final String STARTER = "--starter";

  @Override
  public List<String> names() {
    return List.of("operaton", "camunda7");
  }

  @Override
  public String description() {
    return "URL: the REST API of Operaton or Camunda 7";
  }

  @Override
  public List<Option> options() {
    return List.of(
        new Option(
            MODELS,
            "DIRECTORY",
            "Directory for the converted models and their findings. A file that already exists there is deployed unchanged."),
        new Option(KEY, "FEEL", "The correlation key of all messages. Default: the business key."),
        new Option(KEY_OF, "NAME=FEEL", "The correlation key of one message. May be repeated."),
        new Option(
            STARTER,
            "",
            "The application runs the Spring Boot starter. Converts models for it, and keeps the Java types of variables."),
        new Option(
            BEAN,
            "NAME",
            "With --starter: a bean whose properties the models read. Repeat it, or separate names by commas."));
  }

  @Override
  public Source open(Settings settings) {
    var converter = new Converter(conversion(settings));
    String directory = settings.option(MODELS);
    var copies = new WorkingCopies(directory == null ? null : Path.of(directory));
    URI given = SourceEndpoint.address(settings.location());
    String address = given.getRawPath().isEmpty() ? given + "/engine-rest" : given.toString();
    var api = new EngineApi(SourceEndpoint.open(address, settings.environment()));
    try {
      api.check();
    } catch (ClientException e) {
      api.close();
      throw e;
    }
    var models = new Models(api, converter, copies, settings.scope(), settings.status());
    return new OperatonSource(api, models, settings, InstantSource.system());
  }

  private static ConversionOptions conversion(Settings settings) {
    ConversionOptions options = ConversionOptions.defaults();
    if (settings.has(STARTER))
      options =
          options.withStarter(
              settings.values(BEAN).stream()
                  .flatMap(names -> Stream.of(names.split(",")))
                  .toList());
    else if (settings.has(BEAN))
      throw new ClientException.Misuse("Add %s to use %s".formatted(STARTER, BEAN));
    try {
      for (String feel : settings.values(KEY)) options = options.withCorrelationKey(feel);
      for (String pair : settings.values(KEY_OF)) {
        int cut = pair.indexOf('=');
        if (cut < 1)
          throw new ClientException.Misuse(
              "Use NAME=FEEL after %s, not '%s'".formatted(KEY_OF, pair));
        options = options.withCorrelationKey(pair.substring(0, cut), pair.substring(cut + 1));
      }
    } catch (IllegalArgumentException e) {
      throw new ClientException.Misuse(String.valueOf(e.getMessage()));
    }
    return options;
  }
}
