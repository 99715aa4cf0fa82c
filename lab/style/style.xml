<?xml version="1.0" encoding="UTF-8"?>
<!--
  Checks the sources that differ from origin/HEAD and changed since the last successful check.
  With -Dstyle.files=FILE, it checks those that FILE lists. With -Dreformat, it formats them first.
-->
<project default="check" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <property name="root" location="${basedir}/../.."/>
  <property name="out" location="${basedir}/target"/>

  <target name="check" depends="select,format,checkstyle">
    <move unless:set="style.files" file="${out}/checking" tofile="${out}/checked" preservelastmodified="true"/>
  </target>

  <target name="select">
    <touch file="${out}/checking" mkdirs="true"/>
    <!-- New rules apply to all files. -->
    <dependset>
      <srcfilelist dir="${root}" files="pom.xml,lab/style/checkstyle.xml,lab/style/style.xml"/>
      <targetfilelist dir="${out}" files="checked"/>
    </dependset>
    <exec unless:set="style.files" executable="bash" output="${out}/changed" logError="true" failonerror="true">
      <arg value="${basedir}/changed-files"/>
    </exec>
    <copy if:set="style.files" file="${style.files}" tofile="${out}/changed" overwrite="true"/>
    <delete if:set="style.files" file="${out}/checked"/>
    <!-- Without any pattern, Ant would take every file. Examples are projects of their own. -->
    <fileset id="changed" dir="${root}" includes="none" includesfile="${out}/changed" excludes="examples/**,**/target/**,.*/**">
      <filename regex="/src/(main|test)/java/.*\.java$"/>
      <depend targetdir="${out}" granularity="0">
        <mergemapper to="checked"/>
      </depend>
    </fileset>
    <!-- The formatter splits its list at blanks, so the paths are relative. -->
    <pathconvert property="files" refid="changed" pathsep="${line.separator}" setonempty="false">
      <map from="${root}/" to=""/>
    </pathconvert>
  </target>

  <target name="format" if="files">
    <echo file="${out}/files" message="${files}"/>
    <pathconvert property="formatter">
      <restrict>
        <path refid="maven.plugin.classpath"/>
        <name name="*google-java-format*"/>
      </restrict>
    </pathconvert>
    <java jar="${formatter}" fork="true" jvm="${java.home}/bin/java" dir="${root}" outputproperty="findings" resultproperty="code">
      <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m -Xmx1g"/>
      <arg value="--skip-reflowing-long-strings"/>
      <arg if:set="reformat" value="--replace"/>
      <arg unless:set="reformat" line="--dry-run --set-exit-if-changed"/>
      <arg value="@${out}/files"/>
    </java>
    <fail message="These files are not formatted. Run 'mvn validate -pl lab/style -Dreformat'.${line.separator}${findings}">
      <condition>
        <isfailure code="${code}"/>
      </condition>
    </fail>
  </target>

  <target name="checkstyle" if="files">
    <taskdef name="checkstyle" classname="com.puppycrawl.tools.checkstyle.ant.CheckstyleAntTask"/>
    <checkstyle config="${basedir}/checkstyle.xml">
      <fileset refid="changed"/>
    </checkstyle>
  </target>
</project>
