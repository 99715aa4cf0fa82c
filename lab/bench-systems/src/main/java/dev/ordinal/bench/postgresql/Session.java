package dev.ordinal.bench.postgresql;

import dev.ordinal.bench.system.SystemFailure;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A connection in which each statement is a transaction. Errors are {@link SystemFailure}s. */
final class Session implements AutoCloseable {
  /** A statement is prepared in the server, and has binary results, from its first use on. */
  private static final String OPTIONS =
      "sslmode=disable&gssEncMode=disable&prepareThreshold=-1&socketTimeout=120";

  private final Connection connection;

  /** Makes a value of the current row. */
  @FunctionalInterface
  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  Session(int port, String user, String password) {
    try {
      this.connection =
          DriverManager.getConnection(
              "jdbc:postgresql://127.0.0.1:%s/postgres?%s".formatted(port, OPTIONS),
              user,
              password);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Runs statements of which a later one may need what an earlier one creates. */
  void executeScript(String statements) {
    execute("do $script$ begin %s end $script$".formatted(statements));
  }

  void execute(String sql, Object... parameters) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      statement.execute();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      try (ResultSet rows = statement.executeQuery()) {
        List<T> all = new ArrayList<>();
        while (rows.next()) {
          all.add(reader.read(rows));
        }
        return all;
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
  }

  private static SystemFailure failure(SQLException cause) {
    return new SystemFailure("PostgreSQL failed: " + cause.getMessage());
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw failure(e);
    }
  }
}
