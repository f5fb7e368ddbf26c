<!-- Named by the image's start: a logback.xml would be found by the command, too, which has this jar and another one of its own. -->
<configuration>
  <condition class="ch.qos.logback.core.boolex.ExpressionPropertyCondition">
    <expression>propertyEquals("LOG_FORMAT", "json") || propertyEquals("LOG_FORMAT", "JSON")</expression>
  </condition>
  <if>
    <then>
      <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
          <withFormattedMessage>true</withFormattedMessage>
          <withMessage>false</withMessage>
          <withArguments>false</withArguments>
          <withContext>false</withContext>
          <withSequenceNumber>false</withSequenceNumber>
          <withNanoseconds>false</withNanoseconds>
        </encoder>
      </appender>
    </then>
    <else>
      <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <!-- A failed request has about 90 frames of libraries, which would push its cause out of the last lines. -->
          <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0} %msg%n%ex{6, io.fabric8, io.javaoperatorsdk, java.base/, java.net.http/}</pattern>
        </encoder>
      </appender>
    </else>
  </if>
  <logger name="io.fabric8" level="WARN"/>
  <logger name="io.javaoperatorsdk" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
