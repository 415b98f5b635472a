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
    <!-- The module has only tests, so there is nothing to install. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.test.skip>false</maven.test.skip>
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
    <!-- The solver z3, with its official binaries for Linux and macOS. Those of 5.3.3 need a newer glibc than Debian 12 has. -->
    <dependency>
      <groupId>tools.aqua</groupId>
      <artifactId>z3-turnkey</artifactId>
      <version>4.14.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Copies nothing, but creates target/classes, without which the compiler warns. -->
    <resources>
      <resource><directory>src</directory><excludes><exclude>**</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>
</project>
