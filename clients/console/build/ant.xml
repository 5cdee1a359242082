<?xml version="1.0" encoding="UTF-8"?>
<!-- What Maven runs: installs the libraries if necessary, and bundles the console. Without the tools, it warns and continues. -->
<project default="console">
  <target name="console" depends="bundle, leave-out"/>

  <!-- Ant would log an error for a program that is missing. -->
  <target name="find-node">
    <property environment="env"/>
    <property name="searchPath" value="${env.PATH}${path.separator}${env.Path}"/>
    <condition property="hasNode">
      <or>
        <available file="node" type="file" filepath="${searchPath}"/>
        <available file="node.exe" type="file" filepath="${searchPath}"/>
      </or>
    </condition>
  </target>

  <target name="check" depends="find-node" if="hasNode">
    <exec executable="node" outputproperty="answer" errorproperty="ignored">
      <arg file="build/can-bundle.js"/>
    </exec>
    <condition property="canBundle">
      <equals arg1="${answer}" arg2="true"/>
    </condition>
  </target>

  <target name="bundle" depends="check" if="canBundle">
    <exec executable="node" failonerror="true">
      <arg file="build/install.js"/>
    </exec>
    <exec executable="node" failonerror="true">
      <arg file="build/bundle.js"/>
    </exec>
  </target>

  <target name="leave-out" depends="check" unless="canBundle">
    <!-- The console of an earlier build may not fit this broker. -->
    <available file="target/classes/console" property="wasBundled"/>
    <delete dir="target/classes/console"/>
    <mkdir dir="target/classes"/>
    <delete>
      <fileset dir="target">
        <include name="packages.tsv"/>
        <include name="*.jar" if="wasBundled"/>
      </fileset>
    </delete>
    <echo level="warning"
          message="The console is left out: it requires Node.js 26 or newer with npm, and no SKIP_CONSOLE. The broker works without it."/>
  </target>
</project>
