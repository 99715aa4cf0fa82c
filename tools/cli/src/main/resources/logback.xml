<configuration>
  <!-- One line an event, for people; to standard error, so that a verb's output stays its own. -->
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{0}: %msg %kvp{DOUBLE}%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="io.netty" level="WARN"/>
  <logger name="io.grpc" level="WARN"/>
  <!-- Says at each attempt, at length, that a name is unknown; PeerLink says it once. -->
  <logger name="io.grpc.internal.ManagedChannelImpl" level="ERROR"/>
  <!-- Says at length, for each answer, that a client which left does not take it any more. -->
  <logger name="io.grpc.netty.NettyServerHandler" level="ERROR"/>
  <!-- These print a stack trace at each attempt to reach Kubernetes, and for each watch that it ends; the webhook says it once. -->
  <logger name="io.fabric8.kubernetes.client.informers.impl.cache.Reflector" level="ERROR"/>
  <logger name="io.fabric8.kubernetes.client.jdkhttp" level="ERROR"/>
  <!-- Of ./ordinal chaos, for containers: what fails is thrown as well. -->
  <logger name="org.testcontainers" level="OFF"/>
  <logger name="tc" level="OFF"/>
  <root level="${ORDINAL_LOG_LEVEL:-INFO}">
    <appender-ref ref="console"/>
  </root>
</configuration>
