<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Simulated nodes warn of every fault. -->
  <logger name="io.raftd.assembly" level="error"/>
  <logger name="io.raftd.server" level="error"/>
  <logger name="io.raftd.transport" level="error"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
