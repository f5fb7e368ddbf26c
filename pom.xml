<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.stator</groupId>
  <artifactId>stator</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Stator</name>
  <description>A leaderless, eventually consistent key-value store with a Kubernetes operator.</description>

  <modules>
    <module>testkit</module>
    <module>ring</module>
    <module>node</module>
    <module>client</module>
    <module>spring-session</module>
    <module>operator</module>
    <module>cli</module>
    <module>e2e</module>
  </modules>

  <properties>
    <!-- The version of Stator. The build copies it to the chart, and ./release leaves out -SNAPSHOT. -->
    <revision>0.1.0-SNAPSHOT</revision>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <aws.version>2.61.10</aws.version>
    <awaitility.version>4.4.1</awaitility.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <errorprone.version>2.54.0</errorprone.version>
    <fabric8.version>7.9.0</fabric8.version> <!-- keeps the major version that the operator SDK is built with -->
    <helm.version>0.0.21</helm.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.23.1</jackson.version> <!-- the newest one for which all of its modules exist -->
    <jqwik.version>1.9.3</jqwik.version> <!-- Version 1.10 adds a usage clause, and prints it among the results of tests. -->
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <logback.version>1.6.10</logback.version>
    <netty.version>4.2.22.Final</netty.version>
    <nullaway.version>0.14.4</nullaway.version>
    <openapi-validator.version>3.0.0</openapi-validator.version>
    <palantir.version>2.103.0</palantir.version>
    <picocli.version>4.7.7</picocli.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <simpleclient.version>0.16.0</simpleclient.version>
    <slf4j.version>2.0.20</slf4j.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <zstd.version>1.6.0-3</zstd.version>

    <!-- What container images start from: a Java 25 runtime. docker://NAME is an image of the local Docker. -->
    <image.base>eclipse-temurin:25-jre</image.base>
    <image.architecture>amd64</image.architecture>
    <image.revision>unknown</image.revision> <!-- the commit, which ./release names -->
    <image.prefix/> <!-- a registry and a slash, for images that are pushed -->
    <image.tag>${project.version}</image.tag> <!-- a tag cannot have a "+", so ./release writes "_" for it -->

    <!-- What the quick build leaves out. The profiles below give these steps a phase. -->
    <lint.phase>none</lint.phase> <!-- Spotless and Javadoc -->
    <archive.phase>none</archive.phase> <!-- the command as a .tar.gz -->
    <image.phase>none</image.phase>
    <old-libraries.phase>none</old-libraries.phase> <!-- the client's tests on the libraries of Spring Boot 3.0 -->
    <compiler.checks>-Xdiags:compact</compiler.checks> <!-- javac's default: the profiles put Error Prone here -->
    <errorprone.checks>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir -Xep:OperatorPrecedence:OFF -Xep:ReferenceEquality:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:ArrayRecordComponent:OFF -Xep:MissingSummary:OFF -Xep:InlineFormatString:OFF -XepExcludedPaths:.*/target/generated.*</errorprone.checks>

    <!-- Tests with these JUnit tags do not run. -->
    <excludedGroups>ci,long</excludedGroups>
    <skipTests>false</skipTests>
    <skipUTs>${skipTests}</skipUTs> <!-- true: integration tests only -->
    <test.forks>2</test.forks> <!-- how many JVMs run the unit tests of a module -->
    <test.clusters>3</test.clusters> <!-- how many JVMs run tests with real processes or Kubernetes -->
    <test.seconds>1500</test.seconds> <!-- the guard against hangs; raise it for hours of simulation -->
    <test.compiler>1</test.compiler> <!-- 1 compiles quickly, 4 compiles well: for runs of many minutes -->
    <test.length>-Dtest.quick=true</test.length> <!-- how many seeds and rounds tests run -->
    <test.leaks>disabled</test.leaks>
    <test.common>-XX:+UseSerialGC -XX:TieredStopAtLevel=${test.compiler} --enable-native-access=ALL-UNNAMED</test.common>
    <test.jvm>-Xmx1g ${test.common} --sun-misc-unsafe-memory-access=allow -Dio.netty.leakDetection.level=${test.leaks} -Dio.netty.leakDetection.targetRecords=0</test.jvm>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.stator</groupId><artifactId>stator-ring</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.stator</groupId><artifactId>stator-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.stator</groupId><artifactId>stator-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.stator</groupId><artifactId>stator-operator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.stator</groupId><artifactId>stator-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${aws.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-bom</artifactId><version>${fabric8.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>${commons-codec.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_common</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_hotspot</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-engine</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.atlassian.oai</groupId><artifactId>openapi-request-validator-core</artifactId><version>${openapi-validator.version}</version></dependency>
      <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><version>${helm.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-k3s</artifactId><version>${testcontainers.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>versions-maven-plugin</artifactId><version>2.26.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version>
          <configuration>
            <projectType>application</projectType>
            <includeProvidedScope>false</includeProvidedScope>
            <excludeArtifactId><artifactId>stator-testkit</artifactId><artifactId>stator-e2e</artifactId></excludeArtifactId>
            <outputReactorProjects>false</outputReactorProjects>
            <outputFormat>json</outputFormat>
          </configuration>
        </plugin>
        <!-- Sources, and with -Plint Javadoc, of the modules that other projects depend on. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
          <executions><execution><id>sources</id><phase>verify</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
          <executions><execution><id>javadoc</id><phase>${lint.phase}</phase><goals><goal>jar</goal></goals></execution></executions>
          <configuration>
            <doclint>all,-missing</doclint>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${test.common}</argLine>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId><version>3.5.4</version>
          <executions>
            <execution><id>image</id><phase>${image.phase}</phase><goals><goal>buildTar</goal></goals></execution>
          </executions>
          <dependencies>
            <dependency><groupId>com.google.cloud.tools</groupId><artifactId>jib-layer-filter-extension-maven</artifactId><version>0.3.0</version></dependency>
          </dependencies>
          <configuration>
            <!-- RocksDB's jar has libraries for 15 platforms. The node's image adds a smaller one, and the others need none. -->
            <pluginExtensions>
              <pluginExtension>
                <implementation>com.google.cloud.tools.jib.maven.extension.layerfilter.JibLayerFilterExtension</implementation>
                <configuration implementation="com.google.cloud.tools.jib.maven.extension.layerfilter.Configuration">
                  <filters><filter><glob>/app/libs/rocksdbjni-*.jar</glob></filter></filters>
                </configuration>
              </pluginExtension>
            </pluginExtensions>
            <from>
              <image>${image.base}</image>
              <platforms><platform><os>linux</os><architecture>${image.architecture}</architecture></platform></platforms>
            </from>
            <to><image>${image.prefix}${project.artifactId}:${image.tag}</image></to>
            <container>
              <user>65532:65532</user>
              <workingDirectory>/tmp</workingDirectory>
              <labels>
                <org.opencontainers.image.title>${project.name}</org.opencontainers.image.title>
                <org.opencontainers.image.description>${project.description}</org.opencontainers.image.description>
                <org.opencontainers.image.version>${project.version}</org.opencontainers.image.version>
                <org.opencontainers.image.revision>${image.revision}</org.opencontainers.image.revision>
              </labels>
            </container>
            <containerizingMode>packaged</containerizingMode>
            <outputPaths><tar>${project.build.directory}/${project.artifactId}.tar</tar></outputPaths>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>tools</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>${maven.compiler.release}</release>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-Xlint:all,-processing,-serial,-options</arg>
            <arg>-Werror</arg>
            <arg>${compiler.checks}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${test.jvm} ${test.length}</argLine>
          <skipTests>${skipUTs}</skipTests>
          <trimStackTrace>false</trimStackTrace>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <forkCount>${test.forks}</forkCount>
          <runOrder>reversealphabetical</runOrder> <!-- the simulator begins early: it takes longest -->
          <forkedProcessTimeoutInSeconds>${test.seconds}</forkedProcessTimeoutInSeconds>
        </configuration>
      </plugin>
      <plugin>
        <!-- An installed POM must name its parent's version, which other projects cannot take from ${revision}. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution><id>version</id><phase>verify</phase><goals><goal>flatten</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes><include>src/*/java/**/*.java</include></includes>
            <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat> <!-- It also removes unused imports. -->
          </java>
        </configuration>
        <executions>
          <execution><id>format</id><phase>${lint.phase}</phase><goals><goal>check</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The checks of CI that are no tests: ./mvnw clean verify -Plint -DskipTests. -->
    <profile>
      <id>lint</id>
      <properties>
        <lint.phase>package</lint.phase>
        <compiler.checks>${errorprone.checks}</compiler.checks>
      </properties>
    </profile>
    <!-- The command for machines without this checkout: ./mvnw package -Parchive. -->
    <profile>
      <id>archive</id>
      <properties><archive.phase>package</archive.phase></properties>
    </profile>
    <!-- Container images as files: ./mvnw package -Pimages. -->
    <profile>
      <id>images</id>
      <properties><image.phase>package</image.phase></properties>
    </profile>
    <!-- What CI runs: the three profiles above, all seeds, faults of real processes, and a real Kubernetes. -->
    <profile>
      <id>faults</id>
      <properties>
        <lint.phase>package</lint.phase>
        <compiler.checks>${errorprone.checks}</compiler.checks>
        <archive.phase>package</archive.phase>
        <image.phase>package</image.phase>
        <old-libraries.phase>test</old-libraries.phase>
        <excludedGroups>long</excludedGroups>
        <test.length/>
        <test.leaks>paranoid</test.leaks>
      </properties>
    </profile>
    <!-- All tests, also campaigns, mutants and measurements: ./mvnw verify -Plong. -->
    <profile>
      <id>long</id>
      <properties>
        <archive.phase>package</archive.phase>
        <image.phase>package</image.phase>
        <old-libraries.phase>test</old-libraries.phase>
        <excludedGroups/>
        <test.length>-Dsim.minutes=10 -Dmodel.rounds=10</test.length>
        <test.seconds>7200</test.seconds>
        <test.compiler>4</test.compiler>
      </properties>
    </profile>
    <profile>
      <id>image-base</id>
      <activation><property><name>env.STATOR_IMAGE_BASE</name></property></activation>
      <properties><image.base>${env.STATOR_IMAGE_BASE}</image.base></properties>
    </profile>
  </profiles>
</project>
