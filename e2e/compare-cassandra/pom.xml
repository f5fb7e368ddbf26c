<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.stator</groupId>
  <artifactId>stator-compare-cassandra</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Names the jars that e2e/compare fetches. It is no module, so the build never fetches them.</description>
  <profiles>
    <profile>
      <id>server</id>
      <dependencies>
        <dependency><groupId>org.apache.cassandra</groupId><artifactId>cassandra-all</artifactId><version>5.0.9</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The shaded driver has its own Netty, so it runs in one JVM with Stator's client. -->
      <id>driver</id>
      <dependencies>
        <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core-shaded</artifactId><version>4.19.3</version></dependency>
      </dependencies>
    </profile>
  </profiles>
  <build>
    <plugins>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
