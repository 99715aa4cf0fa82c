<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes ordinal-VERSION.tar.gz, the Debian package and the Maven repository, in target/.
     packaging/store calls the target `archive`, and packaging/lab the target `lab`. Their archives land in the same folder. -->
<project default="all" xmlns:rsel="antlib:org.apache.tools.ant.types.resources.selectors">
  <property name="root" location="${basedir}/../.."/>
  <property name="scripts" location="${root}/packaging/scripts"/>
  <property name="out" location="${root}/packaging/release/target"/>
  <property name="name" value="ordinal-${package.version}"/>
  <property name="product" location="${basedir}/target/product"/>

  <!-- An archive has the runtime of the system that builds it, so it needs that system's RocksDB, LZ4 and BoringSSL. -->
  <condition property="on.mac"><os family="mac"/></condition>
  <condition property="mac.processor" value="arm64" else="x86_64"><os arch="aarch64"/></condition>
  <condition property="linux.system" value="linux-aarch64" else="linux64"><os arch="aarch64"/></condition>
  <condition property="rocksdb.library" value="librocksdbjni-osx-${mac.processor}.jnilib" else="librocksdbjni-${linux.system}.so">
    <isset property="on.mac"/>
  </condition>
  <condition property="lz4.library" value="darwin/${os.arch}/liblz4-java.dylib" else="linux/${os.arch}/liblz4-java.so">
    <isset property="on.mac"/>
  </condition>
  <condition property="tls.system" value="osx" else="linux"><isset property="on.mac"/></condition>
  <condition property="tls.processor" value="aarch_64" else="x86_64"><os arch="aarch64"/></condition>

  <!-- The licences that every archive has, and the README of the calling module. -->
  <macrodef name="describe">
    <attribute name="readme"/>
    <sequential>
      <copy file="${basedir}/README.txt" tofile="${product}/@{readme}">
        <filterset>
          <filter token="version" value="${package.version}"/>
        </filterset>
      </copy>
      <copy file="${root}/LICENSE" todir="${product}"/>
      <copy file="${root}/LICENSE" tofile="${product}/licenses/Apache-2.0.txt"/>
      <copy todir="${product}/licenses">
        <fileset dir="${root}/packaging/licenses/texts"/>
      </copy>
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
      <string value="/(${kubernetes.groups})/[^/]+/([^/]+/)?[^/]+\.jar"/>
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
    <unzip dest="${product}/native">
      <fileset dir="${product}/lib" includes="*tcnative*-${tls.system}-${tls.processor}.jar"/>
      <patternset includes="META-INF/native/lib*"/>
      <flattenmapper/>
    </unzip>
    <zip destfile="${product}/lib/rocksdbjni.jar" modificationtime="${project.build.outputTimestamp}">
      <zipfileset src="${rocksdb}" excludes="*.so,*.jnilib,*.dll"/>
    </zip>

    <exec executable="bash" failonerror="true">
      <arg value="${scripts}/wheel"/>
      <arg value="${product}/python"/>
    </exec>

    <describe readme="README.txt"/>
    <copy file="${basedir}/target/licenses/libraries.txt" todir="${product}/licenses"/>

    <!-- For the launcher's version line. It stays empty outside a git checkout. -->
    <mkdir dir="${product}/config"/>
    <exec executable="git" dir="${root}" output="${product}/config/commit" error="${out}/git.log" failifexecutionfails="false">
      <arg line="rev-parse --short=8 HEAD"/>
    </exec>

    <tar destfile="${out}/${name}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${root}" prefix="${name}" filemode="755" username="root" group="root" includes="ordinal"/>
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

  <!-- Unpacked over the main archive, it adds the verbs that test and measure the store. -->
  <target name="lab">
    <mkdir dir="${out}"/>
    <delete dir="${product}"/>
    <copy todir="${product}" preservelastmodified="true">
      <fileset dir="${root}/packaging/distribution/target/ordinal" includes="lab/*,bench/*"/>
    </copy>
    <describe readme="README-lab.txt"/>
    <!-- The main archive has the other libraries. -->
    <pathconvert property="own.libraries" pathsep="|">
      <fileset dir="${product}" includes="*/*.jar"/>
      <regexpmapper from="([^/]*)\.jar$" to="\1"/>
    </pathconvert>
    <copy file="${basedir}/target/licenses/libraries.txt" tofile="${product}/licenses/libraries-lab.txt">
      <filterchain>
        <linecontainsregexp>
          <regexp pattern="^(${own.libraries}) "/>
        </linecontainsregexp>
      </filterchain>
    </copy>
    <tar destfile="${out}/ordinal-lab-${package.version}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${scripts}" prefix="${name}/config" username="root" group="root" includes="lab"/>
      <tarfileset dir="${product}" prefix="${name}" username="root" group="root"/>
    </tar>
  </target>

  <target name="all" depends="archive">
    <ant antfile="${basedir}/repository.xml" inheritRefs="true"/>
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
