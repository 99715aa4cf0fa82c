<?xml version="1.0" encoding="UTF-8"?>
<!-- Called by packages.xml: writes the Java libraries to target/maven, which Maven and Gradle read as a repository. -->
<project default="repository" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <property name="coordinates" value="${out}/maven/dev/ordinal"/>

  <macrodef name="publish">
    <attribute name="module"/>
    <attribute name="folder" default="@{module}"/>
    <attribute name="file" default="${coordinates}/ordinal-@{module}/${project.version}/ordinal-@{module}-${project.version}"/>
    <sequential>
      <copy file="${root}/@{folder}/target/ordinal-@{module}-${project.version}.jar" tofile="@{file}.jar"/>
      <copy file="${root}/@{folder}/pom.xml" tofile="@{file}.pom"/>
      <document if:set="documented" module="@{module}" home="${root}/@{folder}" file="@{file}"/>
    </sequential>
  </macrodef>

  <!-- Adds the jars of sources and javadoc. A module without classes has its README in both. -->
  <macrodef name="document">
    <attribute name="module"/>
    <attribute name="home"/>
    <attribute name="file"/>
    <attribute name="work" default="${out}/documented/@{module}"/>
    <sequential>
      <delete dir="@{work}"/>
      <copy todir="@{work}/sources">
        <fileset dir="@{home}/src/main/java" erroronmissingdir="false"/>
        <fileset dir="@{home}/src/main/protobuf" erroronmissingdir="false"/>
        <fileset dir="@{home}/src/main/resources" erroronmissingdir="false"/>
        <fileset dir="@{home}/target/generated-sources/annotations" erroronmissingdir="false"/>
        <fileset dir="@{home}/target/generated-sources/protobuf" erroronmissingdir="false"/>
      </copy>
      <zip destfile="@{file}-sources.jar" basedir="@{work}/sources" modificationtime="${project.build.outputTimestamp}"/>

      <local name="has.classes"/>
      <available property="has.classes" file="@{work}/sources/dev"/>
      <javadoc if:set="has.classes" destdir="@{work}/javadoc" classpathref="maven.test.classpath" failonerror="true"
               windowtitle="ordinal-@{module} ${project.version}" encoding="UTF-8" docencoding="UTF-8" locale="en">
        <packageset dir="@{work}/sources"/>
        <arg line="-quiet -notimestamp --no-fonts -Xdoclint:none -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1"/>
      </javadoc>
      <copy unless:set="has.classes" file="@{work}/sources/META-INF/README" todir="@{work}/javadoc"/>
      <zip destfile="@{file}-javadoc.jar" basedir="@{work}/javadoc" modificationtime="${project.build.outputTimestamp}"/>
    </sequential>
  </macrodef>

  <target name="repository">
    <delete dir="${out}/maven"/>
    <copy todir="${coordinates}/ordinal-client-shaded/${project.version}" flatten="true">
      <fileset dir="${root}/packaging/client-shaded/target" includes="ordinal-client-shaded-${project.version}*.jar"/>
    </copy>
    <copy file="${basedir}/client.pom" tofile="${coordinates}/ordinal-client-shaded/${project.version}/ordinal-client-shaded-${project.version}.pom">
      <filterset>
        <filter token="version" value="${project.version}"/>
        <filter token="slf4j" value="${slf4j.version}"/>
        <filter token="jspecify" value="${jspecify.version}"/>
      </filterset>
    </copy>
    <copy file="${root}/packaging/bom/pom.xml" tofile="${coordinates}/ordinal-bom/${project.version}/ordinal-bom-${project.version}.pom"/>
    <copy file="${root}/pom.xml" tofile="${coordinates}/ordinal-parent/${project.version}/ordinal-parent-${project.version}.pom"/>
    <!-- The BOM's other artifacts, those of earlier releases, and those that they depend on. -->
    <parallel threadCount="2" failonany="true">
      <publish module="proto"/>
      <publish module="client"/>
      <publish module="scheduler-kit" folder="packaging/scheduler-kit"/>
      <publish module="testkit" folder="cluster/testkit"/>
      <publish module="store-embedded"/>
      <publish module="store-server"/>
      <publish module="consensus"/>
      <publish module="journal"/>
      <publish module="placer"/>
      <publish module="store-local"/>
      <publish module="cluster-manager" folder="cluster/manager"/>
      <publish module="agent" folder="cluster/agent"/>
      <publish module="schedulers" folder="cluster/schedulers"/>
      <publish module="cluster-engine" folder="cluster/engine"/>
      <publish module="cluster-model" folder="cluster/model"/>
      <publish module="cluster" folder="cluster/api"/>
      <publish module="rocksdb" folder="base/rocksdb"/>
      <publish module="http" folder="base/http"/>
      <publish module="terminal" folder="base/terminal"/>
      <publish module="common" folder="base/common"/>
    </parallel>
    <!-- Maven 4 refuses a file without a checksum, and Maven Central requires both. -->
    <checksum algorithm="MD5" fileext=".md5">
      <fileset dir="${out}/maven" includes="**/*.jar,**/*.pom"/>
    </checksum>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${out}/maven" includes="**/*.jar,**/*.pom"/>
    </checksum>
  </target>
</project>
