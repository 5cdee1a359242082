package io.skep.adapter.history.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresUrlTest {
  private static final String ADDRESS = "jdbc:postgresql://db/skep";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                           | ''                    | ''
          ?                                            | ''                    | ''
          ?currentSchema=a                             | ''                    | a
          ?ssl=true&currentSchema=a,b&password=x       | ?ssl=true&password=x  | a,b
          ?currentSchema=a&currentSchema=%22My+Own%22  | ''                    | "My Own"
          ?password=currentSchema=a                    | ?password=currentSchema=a | ''
          """)
  void shouldTakeTheSchemaOut(String parameters, String rest, String schema) {
    PostgresUrl url = PostgresUrl.of(ADDRESS + parameters);

    assertEquals(new PostgresUrl(ADDRESS + rest, schema), url);
    assertEquals(ADDRESS, url.address());
  }

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "?targetServerType=primary, false",
    "?ssl=true&targetServerType=master, false",
    "?targetServerType=any, true",
    "?ssl=true&targetServerType=preferPrimary&user=a, true"
  })
  void shouldKnowWhetherAStandbyIsAccepted(String parameters, boolean accepts) {
    assertEquals(accepts, PostgresUrl.of(ADDRESS + parameters).acceptsStandby());
  }
}
