package io.skep.spring;

import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Gives each test an empty database: H2, or a schema of PostgreSQL if `POSTGRES_PORT` is set.
public final class TestDatabase {
  private TestDatabase() {}

  /// The database has the table `orders`, with the column `name`.
  public static DataSource create() {
    String name = "t" + UUID.randomUUID().toString().replace("-", "");
    String port = System.getenv("POSTGRES_PORT");
    var source =
        new DriverManagerDataSource(
            port == null
                ? "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(name)
                : "jdbc:postgresql://127.0.0.1:%s/postgres?user=skep&sslmode=disable&currentSchema=%s"
                    .formatted(port, name));
    var jdbc = new JdbcTemplate(source);
    if (port != null) jdbc.execute("create schema " + name);
    jdbc.execute("create table orders (name varchar(100))");
    return source;
  }
}
