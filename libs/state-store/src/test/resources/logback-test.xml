<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} [%thread] %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${test.level:-WARN}">
    <appender-ref ref="out"/>
  </root>
</configuration>
