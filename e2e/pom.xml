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
    <!-- This only orders the build: the tests give the module's jar to applications, and do not load Spring. -->
    <dependency>
      <groupId>dev.stator</groupId><artifactId>stator-spring-session</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-k3s</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-suite</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${test.common} ${test.length}</argLine>
          <runOrder>alphabetical</runOrder> <!-- dev.stator.KubernetesIT comes first: it takes longest -->
          <excludes>
            <exclude>**/k8s/*</exclude> <!-- KubernetesIT runs these classes, and -Dit.test=StoreIT runs one by itself -->
            <exclude>**/*$*</exclude>
          </excludes>
        </configuration>
        <executions>
          <execution>
            <!-- These tests assert what holds under any load, so several JVMs run them at once. -->
            <id>together</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <excludedGroups>alone,${excludedGroups}</excludedGroups>
              <forkCount>${test.clusters}</forkCount>
            </configuration>
          </execution>
          <execution>
            <!-- These tests assert availability and cost, so they run one at a time. The goal verify judges both executions. -->
            <id>alone</id>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <groups>alone</groups>
              <forkCount>1</forkCount>
              <reportNameSuffix>alone</reportNameSuffix> <!-- KubernetesIT has a report in both executions -->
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
