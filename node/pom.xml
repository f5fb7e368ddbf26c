<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stator</groupId>
    <artifactId>stator</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>stator-node</artifactId>
  <name>Stator node</name>
  <description>The storage server: protocol packages on ports, and adapters for Netty, RocksDB and HTTP.</description>
  <dependencies>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-ring</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http2</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-classes</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_common</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_hotspot</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.atlassian.oai</groupId><artifactId>openapi-request-validator-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stator</groupId><artifactId>stator-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The node serves the description of its API. -->
      <resource>
        <directory>../docs</directory>
        <includes><include>openapi.yaml</include></includes>
        <targetPath>dev/stator/node/http</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- Says which of the jars beside it are a node's: "-cp stator-node.jar" is then enough. -->
            <manifest>
              <addClasspath>true</addClasspath>
              <mainClass>dev.stator.node.NodeMain</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Records the commit for the class Build. Sources without Git can name it with -Dgit.commit. -->
            <id>commit</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <exec executable="git" dir="${project.basedir}/.." failifexecutionfails="false"
                      outputproperty="git.commit" errorproperty="git.error">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                </exec>
                <property name="git.commit" value=""/>
                <!-- A file that is written anew would make Maven build the jar again. -->
                <echo file="${project.build.directory}/commit.txt" message="${git.commit}"/>
                <copy todir="${project.build.outputDirectory}/dev/stator/node/build" overwrite="true">
                  <fileset file="${project.build.directory}/commit.txt">
                    <different targetdir="${project.build.outputDirectory}/dev/stator/node/build"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>rocksdb-for-linux</id>
            <phase>${image.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <zip destfile="${project.build.directory}/image/app/rocksdbjni.jar" level="1">
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}" includes="META-INF/**,org/**,*-linux64.so,*-linux-aarch64.so"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <configuration>
          <extraDirectories><paths>${project.build.directory}/image</paths></extraDirectories>
          <container>
            <mainClass>dev.stator.node.NodeMain</mainClass>
            <extraClasspath><entry>/app/rocksdbjni.jar</entry></extraClasspath>
            <ports><port>8443</port><port>7000</port><port>9090</port></ports>
            <!-- By default malloc has eight arenas per core of the host. Each keeps memory that RocksDB has freed. -->
            <environment><MALLOC_ARENA_MAX>4</MALLOC_ARENA_MAX></environment>
            <jvmFlags>
              <!-- What holds wherever the image runs; the operator adds what follows from the container's limits. -->
              <flag>-XX:MaxRAMPercentage=40</flag>
              <flag>-Xss512k</flag>
              <flag>-XX:+ExitOnOutOfMemoryError</flag>
              <flag>--enable-native-access=ALL-UNNAMED</flag>
              <flag>--sun-misc-unsafe-memory-access=allow</flag>
            </jvmFlags>
          </container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
