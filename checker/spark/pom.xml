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
  <artifactId>spark</artifactId>
  <name>Tern on Spark</name>
  <description>The commands explore and fuzz on Apache Spark</description>

  <dependencies>
    <!-- The command line, which loads this module as a service. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>checker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Scheduling, shuffle and retries; brings Hadoop's file system API and Log4j. A cluster has its own copy. -->
    <dependency>
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-core_2.13</artifactId>
      <version>4.3.0</version>
      <scope>provided</scope>
      <exclusions>
        <!-- Maven would prefer this older version to the one that Tern's Jackson needs. -->
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The files that the driver reads, since a cluster has no clone. -->
      <resource>
        <directory>../../spec</directory>
        <targetPath>spec</targetPath>
        <includes>
          <include>*.tla</include>
          <include>*.json</include>
          <include>models/*</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- Spark's own dependencies do not converge. -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <configuration><rulesToSkip>dependencyConvergence</rulesToSkip></configuration>
      </plugin>
      <!-- The main class runs on every Java that Spark runs on. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration><excludes><exclude>**/Launch.java</exclude></excludes></configuration>
          </execution>
          <execution>
            <id>launch</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>17</release>
              <includes><include>**/Launch.java</include></includes>
              <compilerArgs combine.children="append"><arg>-Xprefer:newer</arg></compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables><SPARK_LOCAL_IP>127.0.0.1</SPARK_LOCAL_IP></environmentVariables>
        </configuration>
      </plugin>
      <!-- target/home is the SPARK_HOME of `checker/tern`. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>home</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/home/jars</outputDirectory>
              <includeScope>compile</includeScope>
              <excludeGroupIds>${project.groupId},de.hhu.stups,info.picocli,io.vavr,org.commonmark,tools.jackson</excludeGroupIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The jar for spark-submit. Spark's older versions of two libraries would hide Tern's, so these are renamed. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>submit</id>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/tern-spark.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <relocations>
                <relocation>
                  <pattern>com.fasterxml.jackson.annotation</pattern>
                  <shadedPattern>tern.shaded.jackson.annotation</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.tukaani.xz</pattern>
                  <shadedPattern>tern.shaded.xz</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>tern.spark.Launch</mainClass>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
