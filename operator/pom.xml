<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stator</groupId>
    <artifactId>stator</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>stator-operator</artifactId>
  <name>Stator operator</name>
  <description>The resource types of stator.dev/v1alpha1, and the operator that makes stores of them.</description>
  <properties>
    <cel.version>0.15.0</cel.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <maven.test.skip>false</maven.test.skip>
    <josdk.version>5.5.0</josdk.version>
  </properties>
  <dependencies>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-ring</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>generator-annotations</artifactId></dependency>
    <!-- What the operator runs on. Optional: the command uses this module too, and needs none of it. -->
    <dependency><groupId>io.javaoperatorsdk</groupId><artifactId>operator-framework-core</artifactId><version>${josdk.version}</version><optional>true</optional>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><optional>true</optional>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_common</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_hotspot</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>${cron-utils.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>crd-generator-api-v2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-server-mock</artifactId><scope>test</scope></dependency>
    <!-- Evaluates the rules' CEL texts, to compare them with their Java predicates. -->
    <dependency><groupId>dev.cel</groupId><artifactId>cel</artifactId><version>${cel.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Manifests are read by the very definition that Kubernetes is given. -->
      <resource><directory>../crds</directory><targetPath>dev/stator/operator/api</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Gives the chart this version, and writes target/install.yaml: the chart for those who have no Helm. -->
            <id>install-manifest</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <target>
                <replaceregexp file="${project.basedir}/../charts/stator/Chart.yaml" byline="true"
                               match="^version: .*" replace="version: &amp;version ${project.version}"/>
                <java classname="dev.stator.operator.chart.InstallManifest" classpathref="maven.test.classpath" fork="true" failonerror="true">
                  <arg file="${project.basedir}/../charts/stator"/>
                  <arg file="${project.build.directory}/install.yaml"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <configuration>
          <container>
            <mainClass>dev.stator.operator.OperatorMain</mainClass>
            <ports><port>8080</port></ports>
            <environment><MALLOC_ARENA_MAX>2</MALLOC_ARENA_MAX></environment>
            <jvmFlags>
              <flag>-Dlogback.configurationFile=dev/stator/operator/log.xml</flag>
              <flag>-Xms24m</flag>
              <flag>-XX:MaxRAMPercentage=50</flag>
              <flag>-XX:+UseSerialGC</flag>
              <flag>-XX:MinHeapFreeRatio=10</flag>
              <flag>-XX:MaxHeapFreeRatio=30</flag>
              <!-- It works seldom and should be small: no second compiler, no arena of malloc for every thread. -->
              <flag>-XX:TieredStopAtLevel=1</flag>
              <flag>-XX:ReservedCodeCacheSize=48m</flag>
              <flag>-Xss512k</flag>
              <flag>-XX:+ExitOnOutOfMemoryError</flag>
            </jvmFlags>
          </container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
