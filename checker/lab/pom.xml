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
  <artifactId>lab</artifactId>
  <name>Tern lab</name>
  <description>Installs real Ceph, reproduces the findings on a throw-away cluster, and runs Tern's own servers</description>

  <properties>
    <tests.compiler>${tests.long-compiler}</tests.compiler>
    <tests.classes>concurrent</tests.classes>
    <groups>${tests.rest}</groups>
  </properties>

  <dependencies>
    <!-- The findings and their traces; brings Jackson, which reads Ceph's JSON. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>ceph</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The processes of `tern run`. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Reads compressed logs. -->
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
    </dependency>
  </dependencies>
</project>
