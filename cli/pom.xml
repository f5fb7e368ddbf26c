<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stator</groupId>
    <artifactId>stator</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>stator-cli</artifactId>
  <name>Stator cli</name>
  <description>The stator command: a local cluster from a manifest, and a client for any cluster.</description>
  <dependencies>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-ring</artifactId></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-node</artifactId></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-client</artifactId></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-operator</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></dependency>
    <!-- The SDK loads these for web identity tokens, roles, single sign-on and 'aws login'. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sso</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ssooidc</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>signin</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The JDK's server, the tests' fake store, else waits 40 ms between head and body of each answer. -->
          <systemPropertyVariables><sun.net.httpserver.nodelay>true</sun.net.httpserver.nodelay></systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launcher puts all jars on the class path, so none of another version may stay. -->
            <id>stale-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete><fileset dir="${project.build.directory}" includes="lib/*.jar,stator-cli-*.jar,stator-*.tar.gz"/></delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- What the launcher compares sources with, to know whether it must build first. -->
            <id>built</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/launcher">
                  <fileset dir="${project.basedir}/src/main/launcher"/>
                </copy>
                <touch file="${project.build.directory}/stator.built"/>
                <!-- Where this fails, everything starts a little later. -->
                <exec executable="sh" failonerror="false" failifexecutionfails="false">
                  <arg file="${project.basedir}/src/main/archive/archive.sh"/>
                  <arg file="${java.home}/bin/java"/>
                  <arg file="${project.build.directory}"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The program for machines without this checkout. The launcher finds the same folders in both. -->
            <id>archive</id>
            <phase>${archive.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- It runs on Linux with glibc and on macOS, each on x86-64 and arm64. -->
                <property name="smaller" location="${project.build.directory}/smaller"/>
                <delete dir="${smaller}"/>
                <zip destfile="${smaller}/rocksdbjni-${rocksdb.version}.jar">
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}" includes="META-INF/**,org/**,*-linux64.so,*-linux-aarch64.so,*-osx-*"/>
                </zip>
                <zip destfile="${smaller}/zstd-jni-${zstd.version}.jar">
                  <zipfileset src="${com.github.luben:zstd-jni:jar}" includes="META-INF/**,com/**,linux/amd64/*,linux/aarch64/*,darwin/**"/>
                </zip>
                <tar destfile="${project.build.directory}/stator-${project.version}.tar.gz" compression="gzip" longfile="posix">
                  <tarfileset dir="${project.basedir}/.." includes="stator" filemode="755" prefix="stator-${project.version}"/>
                  <tarfileset dir="${project.basedir}/.." includes="README.md,CONTRIBUTING.md,crds/**,docs/**" prefix="stator-${project.version}"/>
                  <tarfileset dir="${smaller}" prefix="stator-${project.version}/program/lib"/>
                  <tarfileset dir="${project.build.directory}" prefix="stator-${project.version}/program">
                    <include name="${project.build.finalName}.jar"/>
                    <include name="lib/*.jar"/>
                    <include name="launcher/*"/>
                    <exclude name="lib/rocksdbjni-*"/>
                    <exclude name="lib/zstd-jni-*"/>
                    <exclude name="lib/*-windows-*"/>
                  </tarfileset>
                </tar>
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
            <mainClass>dev.stator.cli.Main</mainClass>
            <environment><MALLOC_ARENA_MAX>2</MALLOC_ARENA_MAX></environment>
            <jvmFlags>
              <!-- Beside its heap, a backup or restore takes about 110 MiB. A Job's pod has 512 MiB by default. -->
              <flag>-XX:MaxRAMPercentage=65</flag>
              <flag>-Xmn64m</flag>
              <flag>-XX:+UseSerialGC</flag>
              <flag>-XX:+ExitOnOutOfMemoryError</flag>
              <flag>-Dio.netty.jfr.enabled=false</flag>
              <flag>--enable-native-access=ALL-UNNAMED</flag>
              <flag>--sun-misc-unsafe-memory-access=allow</flag>
            </jvmFlags>
          </container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
