<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tern</groupId>
    <artifactId>tern</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>proof</artifactId>
  <name>Tern proof</name>
  <description>Proves the theorems of spec/ManyMigrationsProof.tla. It is a module of its own so that other builds need not download z3.</description>

  <properties>
    <!-- The module has only tests, so there is nothing to install, and its class path names a missing directory. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.test.skip>false</maven.test.skip>
    <lint.javac>-Xlint:all,-processing,-classfile,-requires-automatic,-path</lint.javac>
    <tests.compiler>-XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED</tests.compiler>
  </properties>

  <dependencies>
    <!-- SANY, which parses the spec, and TLC, with which the translation is compared. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>tla</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The solver z3, with its official binaries for Linux and macOS. -->
    <dependency>
      <groupId>tools.aqua</groupId>
      <artifactId>z3-turnkey</artifactId>
      <version>5.3.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>
</project>
