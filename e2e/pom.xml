<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stator</groupId>
    <artifactId>stator</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>stator-e2e</artifactId>
  <name>Stator e2e</name>
  <description>Whole-system tests: real processes with real faults on loopback, and a real Kubernetes.</description>
  <dependencies>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-k3s</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <!-- Each JVM runs one cluster of processes at a time. -->
            <id>processes</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <excludedGroups>kubernetes,${excludedGroups}</excludedGroups>
              <forkCount>${test.clusters}</forkCount>
            </configuration>
          </execution>
          <execution>
            <!-- All tests of one JVM share one Kubernetes. -->
            <id>kubernetes</id>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <groups>kubernetes</groups>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The last module tells which test classes of all modules took the longest. -->
            <id>slowest-tests</id>
            <phase>post-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <target>
                <java classname="dev.stator.testkit.SlowestTests" classpathref="maven.test.classpath" fork="true" failonerror="true">
                  <arg file="${project.basedir}/.."/>
                  <arg value="${maven.build.timestamp}"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
