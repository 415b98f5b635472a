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
  <artifactId>assignments</artifactId>
  <name>Tern assignments</name>
  <description>Compiles and tests the templates of `tern assignment`, with solutions that are not distributed</description>

  <properties>
    <tests.compiler>${tests.long-compiler}</tests.compiler>
    <!-- The module has only tests, so there is nothing to install or deploy. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- The only library of an assignment. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>engine</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Copies nothing, but creates target/classes, without which the compiler warns. -->
    <resources>
      <resource><directory>templates</directory><excludes><exclude>**</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <id>templates</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration>
              <sources>
                <source>templates/raft/src/main/java</source>
                <source>templates/raft/src/test/java</source>
                <source>templates/rpc/src/main/java</source>
                <source>templates/rpc/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The templates' own tests fail on the skeletons. Their subclasses run them on the solutions. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes><exclude>**/RaftTest.java</exclude><exclude>**/RpcTest.java</exclude></excludes>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>format</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java><includes><include>src/**/*.java</include><include>templates/**/*.java</include></includes></java>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
