<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stator</groupId>
    <artifactId>stator</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>stator-client</artifactId>
  <name>Stator client</name>
  <description>The Java client: ring-aware routing, contexts, conflict resolvers, retries with a budget.</description>
  <dependencies>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-ring</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-classes</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The JDK's server, the tests' fake node, else waits 40 ms between head and body of each answer. -->
          <systemPropertyVariables><sun.net.httpserver.nodelay>true</sun.net.httpserver.nodelay></systemPropertyVariables>
        </configuration>
        <executions>
          <!-- Applications on Spring Boot 3 run the client with its libraries. These are the oldest, those of 3.0. -->
          <execution>
            <id>spring-boot-3</id>
            <phase>${old-libraries.phase}</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>StatorClientTest</include><include>ConnectionsTest</include></includes>
              <classpathDependencyExcludes>
                <classpathDependencyExclude>io.netty:*</classpathDependencyExclude>
                <classpathDependencyExclude>com.fasterxml.jackson.core:*</classpathDependencyExclude>
              </classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <additionalClasspathDependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>4.1.85.Final</version></additionalClasspathDependency>
                <additionalClasspathDependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><version>4.1.85.Final</version><classifier>linux-x86_64</classifier></additionalClasspathDependency>
                <additionalClasspathDependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>2.0.54.Final</version><classifier>linux-x86_64</classifier></additionalClasspathDependency>
                <additionalClasspathDependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.14.1</version></additionalClasspathDependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
