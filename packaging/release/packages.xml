<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes ordinal-VERSION.tar.gz, ordinal-lab-VERSION.tar.gz and the Debian package, in target/.
     For packaging/store, the target `archive` makes ordinal-store-VERSION.tar.gz in the same folder. -->
<project default="all" xmlns:rsel="antlib:org.apache.tools.ant.types.resources.selectors">
  <property name="root" location="${basedir}/../.."/>
  <property name="scripts" location="${root}/packaging/scripts"/>
  <property name="out" location="${root}/packaging/release/target"/>
  <property name="name" value="ordinal-${package.version}"/>
  <property name="product" location="${basedir}/target/product"/>

  <!-- An archive has the runtime of the system that builds it, so it needs that system's RocksDB and LZ4. -->
  <condition property="on.mac"><os family="mac"/></condition>
  <condition property="mac.processor" value="arm64" else="x86_64"><os arch="aarch64"/></condition>
  <condition property="linux.system" value="linux-aarch64" else="linux64"><os arch="aarch64"/></condition>
  <condition property="rocksdb.library" value="librocksdbjni-osx-${mac.processor}.jnilib" else="librocksdbjni-${linux.system}.so">
    <isset property="on.mac"/>
  </condition>
  <condition property="lz4.library" value="darwin/${os.arch}/liblz4-java.dylib" else="linux/${os.arch}/liblz4-java.so">
    <isset property="on.mac"/>
  </condition>

  <macrodef name="publish">
    <attribute name="module"/>
    <attribute name="folder" default="@{module}"/>
    <sequential>
      <copy file="${root}/@{folder}/target/ordinal-@{module}-${project.version}.jar"
            todir="${coordinates}/ordinal-@{module}/${project.version}"/>
      <copy file="${root}/@{folder}/pom.xml"
            tofile="${coordinates}/ordinal-@{module}/${project.version}/ordinal-@{module}-${project.version}.pom"/>
    </sequential>
  </macrodef>

  <!-- The libraries of the calling module, with the launcher and a runtime. -->
  <target name="archive">
    <mkdir dir="${out}"/>
    <!-- It takes some seconds, and is linked again only for another JDK. -->
    <exec executable="bash" failonerror="true">
      <arg value="${scripts}/link-runtime"/>
      <arg value="${out}/runtime"/>
    </exec>

    <delete dir="${product}"/>
    <!-- In the path of a jar, Maven writes the dots of its group as slashes, and a dot of this expression matches both. -->
    <loadresource property="of.webhook">
      <string value="/(${kubernetes.groups},${kubernetes.artifacts})/[^/]+/([^/]+/)?[^/]+\.jar"/>
      <filterchain>
        <replacestring from="," to="|"/>
      </filterchain>
    </loadresource>
    <copy todir="${product}/lib" flatten="true" preservelastmodified="true">
      <restrict>
        <path refid="maven.runtime.classpath"/>
        <rsel:name name="*.jar"/>
        <rsel:none>
          <rsel:name name="*rocksdbjni*"/>
          <rsel:name regex="${of.webhook}"/>
        </rsel:none>
      </restrict>
    </copy>
    <copy todir="${product}/kubernetes" flatten="true" preservelastmodified="true">
      <restrict>
        <path refid="maven.runtime.classpath"/>
        <rsel:name regex="${of.webhook}"/>
      </restrict>
    </copy>
    <!-- RocksDB's jar has its library for fifteen systems; this one needs its own, and beside the jar it is never unpacked. -->
    <pathconvert property="rocksdb">
      <restrict>
        <path refid="maven.runtime.classpath"/>
        <rsel:name name="*rocksdbjni*"/>
      </restrict>
    </pathconvert>
    <unzip src="${rocksdb}" dest="${product}/native">
      <patternset includes="${rocksdb.library}"/>
    </unzip>
    <unzip dest="${product}/native">
      <fileset dir="${product}/lib" includes="*lz4-java*.jar"/>
      <patternset includes="**/${lz4.library}"/>
      <flattenmapper/>
    </unzip>
    <zip destfile="${product}/lib/rocksdbjni.jar">
      <zipfileset src="${rocksdb}" excludes="*.so,*.jnilib,*.dll"/>
    </zip>

    <exec executable="bash" failonerror="true">
      <arg value="${scripts}/wheel"/>
      <arg value="${product}/python"/>
    </exec>

    <!-- For the launcher's version line. It stays empty outside a git checkout. -->
    <mkdir dir="${product}/config"/>
    <exec executable="git" dir="${root}" output="${product}/config/commit" error="${out}/git.log" failifexecutionfails="false">
      <arg line="rev-parse --short=8 HEAD"/>
    </exec>

    <tar destfile="${out}/${name}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${root}" prefix="${name}" filemode="755" username="root" group="root" includes="ordinal"/>
      <tarfileset dir="${root}" prefix="${name}" username="root" group="root" includes="LICENSE"/>
      <tarfileset dir="${scripts}" prefix="${name}/config" username="root" group="root" includes="help.txt,launcher/*,jvm/*"/>
      <tarfileset dir="${scripts}" prefix="${name}/config" filemode="755" username="root" group="root" includes="learn,supervise"/>
      <tarfileset dir="${root}/packaging/release" prefix="${name}" username="root" group="root" includes="Dockerfile"/>
      <tarfileset dir="${root}/packaging/release" prefix="${name}/release" username="root" group="root"
                  includes="charts/**,kubernetes/*.yaml,monitoring/*"/>
      <tarfileset dir="${root}/proto/src/main/protobuf" prefix="${name}/protobuf" username="root" group="root"
                  includes="ordinal/store/**,ordinal/admin/**,ordinal/backup/**"/>
      <tarfileset dir="${product}" prefix="${name}" username="root" group="root"/>
      <tarfileset dir="${out}/runtime" prefix="${name}/runtime" username="root" group="root"
                  excludes="bin/*,lib/jspawnhelper,lib/jexec"/>
      <tarfileset dir="${out}/runtime" prefix="${name}/runtime" filemode="755" username="root" group="root"
                  includes="bin/*,lib/jspawnhelper,lib/jexec"/>
    </tar>
  </target>

  <target name="all" depends="archive">
    <!-- Unpacked over the other, it adds the verbs that test and measure the store. -->
    <tar destfile="${out}/ordinal-lab-${package.version}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${scripts}" prefix="${name}/config" username="root" group="root" includes="lab"/>
      <tarfileset dir="${root}/packaging/distribution/target/ordinal" prefix="${name}" username="root" group="root"
                  includes="lab/*,bench/*"/>
    </tar>

    <!-- The Java libraries, in a folder that Maven and Gradle read as a repository. -->
    <property name="coordinates" value="${out}/maven/dev/ordinal"/>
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
    <publish module="client"/>
    <publish module="scheduler-kit" folder="packaging/scheduler-kit"/>
    <publish module="testkit" folder="cluster/testkit"/>
    <publish module="store-embedded"/>
    <publish module="store-server"/>
    <publish module="consensus"/>
    <publish module="journal"/>
    <publish module="local-cluster" folder="store-local"/>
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
    <publish module="proto"/>
    <!-- Maven 4 refuses a file without a checksum. -->
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${out}/maven" includes="**/*.jar,**/*.pom"/>
    </checksum>

    <antcall target="debian" inheritRefs="true"/>
    <!-- .ci/check compares its time with the sources. -->
    <touch file="${out}/packed"/>
  </target>

  <!-- An older version sorts before a newer one, and a snapshot before its release. -->
  <target name="debian" unless="on.mac">
    <loadresource property="debian.version">
      <string value="${package.version}"/>
      <filterchain>
        <replacestring from="-SNAPSHOT" to="~snapshot"/>
      </filterchain>
    </loadresource>
    <copy todir="${out}/debian" overwrite="true">
      <fileset dir="${basedir}/debian/control"/>
      <filterset>
        <filter token="version" value="${debian.version}"/>
        <filter token="architecture" value="${debian.architecture}"/>
      </filterset>
    </copy>
    <gzip src="${basedir}/debian/ordinal.1" destfile="${out}/ordinal.1.gz"/>
    <taskdef name="deb" classname="org.vafer.jdeb.ant.DebAntTask"/>
    <deb destfile="${out}/ordinal_${debian.version}_${debian.architecture}.deb" control="${out}/debian" compression="gzip">
      <data type="archive" src="${out}/${name}.tar.gz">
        <mapper type="perm" strip="1" prefix="usr/lib/ordinal"/>
      </data>
      <data type="file" src="${basedir}/debian/ordinal@.service">
        <mapper type="perm" prefix="usr/lib/systemd/system"/>
      </data>
      <data type="file" src="${basedir}/debian/ordinal-backup@.service">
        <mapper type="perm" prefix="usr/lib/systemd/system"/>
      </data>
      <data type="file" src="${root}/cluster/node/src/main/resources/dev/ordinal/node/service/ordinal-node.service">
        <mapper type="perm" prefix="usr/lib/systemd/system"/>
      </data>
      <data type="file" src="${basedir}/debian/example.backup">
        <mapper type="perm" prefix="usr/share/doc/ordinal"/>
      </data>
      <data type="file" src="${basedir}/debian/environment" conffile="true">
        <mapper type="perm" prefix="etc/ordinal"/>
      </data>
      <data type="file" src="${basedir}/debian/example.conf">
        <mapper type="perm" prefix="usr/share/doc/ordinal"/>
      </data>
      <data type="file" src="${root}/LICENSE" dst="copyright">
        <mapper type="perm" prefix="usr/share/doc/ordinal"/>
      </data>
      <data type="file" src="${out}/ordinal.1.gz">
        <mapper type="perm" prefix="usr/share/man/man1"/>
      </data>
      <link name="usr/bin/ordinal" target="../lib/ordinal/ordinal"/>
    </deb>
  </target>
</project>
