<?xml version="1.0" encoding="UTF-8"?>
<!-- The command line says what matters itself; logs are for what nobody foresaw. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.sluice" level="WARN"/>
  <logger name="io.sluice.client.consumer.HandlerThreads" level="ERROR"/>
  <logger name="io.sluice.client.UnreportedFailures" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
