<#-- Writes licenses/libraries.txt of a package: a library on each line, beginning with the name of its jar. -->
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>
${library.artifactId}-${library.version} | ${library.groupId} | ${entry.getValue()?join(", ")} | ${library.url!"no home page"}
</#list>
