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
  <artifactId>page</artifactId>
  <name>Tern page</name>
  <description>The kernel in a browser: lessons, free play and a trace viewer</description>

  <properties>
    <teavm.version>0.16.0</teavm.version>
  </properties>

  <dependencies>
    <!-- The kernel, the explanations of traces, and the tools that generate the page's data. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>tools</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- TeaVM's libraries for Java in a browser: the JDK's classes, JavaScript interop, and class substitution. -->
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <version>${teavm.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso</artifactId>
      <version>${teavm.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-extension-spi</artifactId>
      <version>${teavm.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Compiles class files to JavaScript. Its Maven plugin would run on Maven's JVM, which may be too old for these class files. -->
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <version>${teavm.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Makes the compiled kernel about a tenth smaller, which keeps the page small enough to mail. -->
    <dependency>
      <groupId>com.google.javascript</groupId>
      <artifactId>closure-compiler</artifactId>
      <version>v20261118</version>
      <scope>provided</scope>
    </dependency>
    <!-- The template library that renders the page. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit-html</artifactId>
      <version>3.3.2</version>
      <scope>provided</scope>
      <exclusions>
        <!-- TypeScript declarations, which the build does not need. -->
        <exclusion>
          <groupId>org.webjars.npm</groupId>
          <artifactId>types__trusted-types</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Selects a toolchain even if Maven's own JDK would do. Without one, the executions below would run the `java` on the PATH. -->
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <configuration><useJdk>Never</useJdk></configuration>
      </plugin>
      <!-- Runs the programs that generate sources and build the page, on the toolchain's JDK, and then the browser tests. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.3</version>
        <executions>
          <execution>
            <id>sources</id>
            <phase>generate-sources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>-cp</argument>
                <classpath/>
                <argument>tern.checker.cli.html.PageSources</argument>
                <argument>${project.build.directory}/generated-sources/page</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>page</id>
            <phase>process-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${page.skip}</skip>
              <executable>java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:+UseParallelGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-Dtern.home=${maven.multiModuleProjectDirectory}</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>tern.page.build.PageBuild</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${project.build.directory}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>tools</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${browser.skip}</skip>
              <executable>npm</executable>
              <toolchain>none</toolchain>
              <commandlineArgs>ci --no-audit --no-fund</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>scripts</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${browser.skip}</skip>
              <executable>npm</executable>
              <toolchain>none</toolchain>
              <commandlineArgs>run check</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>browser</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${browser.skip}</skip>
              <executable>npm</executable>
              <toolchain>none</toolchain>
              <commandlineArgs>test</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <id>sources</id>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>${project.build.directory}/generated-sources/page</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Builds the distribution `checker/target/tern-VERSION.tar.gz`, which runs without a clone and without Maven. -->
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <skipAssembly>${distribution.skip}</skipAssembly>
              <descriptors><descriptor>src/main/assembly/distribution.xml</descriptor></descriptors>
              <outputDirectory>${project.basedir}/../target</outputDirectory>
              <finalName>tern-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The browser tests repeat the calls that the exhaustive tests of this module record. -->
    <profile>
      <id>browser</id>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>
  </profiles>
</project>
