@echo off
rem Starts Skep on Windows, as bin/skep does elsewhere. That script explains the JVM options, and WindowsLauncherTest compares the two.
rem JAVA_HOME selects the JDK unless there is a runtime beside bin, SKEP_MEMORY sets the memory, and JAVA_OPTS adds JVM options.
rem Paths and arguments can contain exclamation marks, which delayed expansion would remove.
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0..") do set "launch_root=%%~fd"

set "launch_jar=%launch_root%\lib\skep.jar"
if not exist "%launch_jar%" set "launch_jar=%launch_root%\bootstrap\target\skep.jar"
if not exist "%launch_jar%" goto no_jar

set "launch_java=%launch_root%\runtime\bin\java.exe"
if not exist "%launch_java%" call :find_java
if not defined launch_java goto no_java

set "launch_kind=command"
for %%c in (broker gateway dev config bench restore user version train) do if "%~1"=="%%c" set "launch_kind=server"
set "launch_first=%~1-"
if "%launch_first:~0,1%"=="-" set "launch_kind=server"
for %%c in (--help -h) do if "%~1"=="%%c" set "launch_kind=command"
rem Other commands' arguments can contain quotes, which would break a comparison. Shifting leaves all arguments for java.
if "%~1"=="backup" goto find_verify
if not "%~1"=="cluster" goto kind_chosen
:find_list_log
shift
if "%~1"=="list-log" set "launch_kind=server"
if "%~1"=="" goto kind_chosen
goto find_list_log
:find_verify
if "%~2"=="verify" set "launch_kind=server"

:kind_chosen
call :choose_options
if not defined launch_options exit /b 1
if "%launch_kind%"=="server" goto server
"%launch_java%" %launch_options% %JAVA_OPTS% -cp "%launch_jar%" io.skep.bootstrap.Main %*
exit /b %errorlevel%

:server
rem The dot keeps the backslash of a drive's root from escaping the quote.
if "%launch_root:~-1%"=="\" set "launch_root=%launch_root%."
"%launch_java%" %launch_options% "-Dskep.home=%launch_root%" %JAVA_OPTS% -jar "%launch_jar%" %*
exit /b %errorlevel%

:no_jar
echo skep.jar is missing from "%launch_root%\lib". Install Skep again, or in a clone run: mvn package -DskipTests 1>&2
exit /b 1

:no_java
echo Skep needs a JDK of version 25 or newer, and found none. 1>&2
echo Set JAVA_HOME to one, or put its java on the PATH. A JDK from any vendor works. 1>&2
exit /b 1

rem Looks at JAVA_HOME, then the PATH, then where installers, IntelliJ IDEA and Scoop put JDKs.
:find_java
set "launch_java="
if not defined JAVA_HOME goto search_path
set "launch_bin=%JAVA_HOME:"=%\bin"
call :try_java
:search_path
if not defined PATH goto search_directories
set "launch_path=%PATH:"=%"
for %%d in ("%launch_path:;=" "%") do (
  set "launch_bin=%%~d"
  call :try_java
)
:search_directories
for %%v in ("Eclipse Adoptium" Java Microsoft Zulu "Amazon Corretto" BellSoft) do (
  set "launch_parent=%ProgramFiles%\%%~v"
  call :try_children bin
)
set "launch_parent=%USERPROFILE%\.jdks"
call :try_children bin
set "launch_parent=%USERPROFILE%\scoop\apps"
call :try_children current\bin
exit /b

:try_children
if defined launch_java exit /b
if not exist "%launch_parent%" exit /b
for /f "usebackq delims=" %%d in (`dir /b /ad "%launch_parent%" 2^>nul`) do (
  set "launch_bin=%launch_parent%\%%d\%1"
  call :try_java
)
exit /b

rem With --full-version, java answers without starting a JVM. Without call, cmd would strip the quotes.
:try_java
if defined launch_java exit /b
if not defined launch_bin exit /b
if not exist "%launch_bin%\java.exe" exit /b
set "launch_version=0"
for /f "usebackq tokens=2" %%a in (`call "%launch_bin%\java.exe" --full-version 2^>nul`) do set "launch_version=%%a"
for /f "delims=.-+" %%a in ("%launch_version%") do if %%a geq 25 set "launch_java=%launch_bin%\java.exe"
exit /b

rem Sets launch_options, without those that the user sets. Leaves it undefined if SKEP_MEMORY is invalid.
:choose_options
set "launch_options="
setlocal
set given=# %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %JAVA_OPTS% %_JAVA_OPTIONS%
set "given=%given:"=%"
set "options="
call :find_given -XX:+UseSerialGC -XX:+UseParallelGC -XX:+UseZGC -XX:+UseShenandoahGC -XX:+UseEpsilonGC
set "collector=ours"
if defined is_given set "collector=theirs"
if "%launch_kind%"=="server" goto server_options
if %collector%==ours set "options=-XX:+UseSerialGC"
set "options=%options% -XX:TieredStopAtLevel=1 -Djdk.reflect.useNativeAccessorOnly=true"
goto options_chosen

:server_options
set "memory=1024"
if defined SKEP_MEMORY call :read_memory
if %memory% lss 256 goto refuse_memory
set "options=--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
if %collector%==theirs goto heap_options
set "options=%options% -XX:+UnlockExperimentalVMOptions -XX:+UnlockDiagnosticVMOptions"
call :add "-XX:+UseG1GC" "-XX:MaxGCPauseMillis=5" "-XX:MaxTenuringThreshold=1"
call :add "-XX:G1NewSizePercent=25" "-XX:-ClassUnloadingWithConcurrentMark"
call :add "-XX:G1RSetUpdatingPauseTimePercent=40" "-XX:G1NumCardsCostSampleThreshold=100"
call :add "-XX:G1PeriodicGCInterval=60000"
call :find_given HeapFreeRatio
if not defined is_given call :add "-XX:MinHeapFreeRatio=75" "-XX:MaxHeapFreeRatio=85"
:heap_options
set /a "direct=(memory - 160) / 8 + 16"
set /a "heap=memory - 160 - direct"
call :add "-XX:MaxDirectMemorySize=%direct%m"
call :find_given -Xmx MaxHeapSize MaxRAM
if not defined is_given set "options=%options% -Xmx%heap%m"
call :add "-Dio.netty.leakDetection.level=disabled" "-Dorg.apache.ratis.thirdparty.io.netty.leakDetection.level=disabled"
call :add "-Dio.netty.recycler.maxCapacityPerThread=0" "-XX:+ExitOnOutOfMemoryError"
:options_chosen
endlocal & set "launch_options=%options%"
exit /b

:refuse_memory
echo SKEP_MEMORY cannot be "%SKEP_MEMORY%". Set it to a whole number of megabytes or gigabytes from 256m, such as 512m or 2g. 1>&2
exit /b

rem Sets memory in MB, or to 0 if SKEP_MEMORY is invalid.
:read_memory
set "memory=0"
set "size=%SKEP_MEMORY%#"
set "number="
:next_digit
set "digit="
for %%n in (0 1 2 3 4 5 6 7 8 9) do if "%size:~0,1%"=="%%n" set "digit=%%n"
if not defined digit goto read_unit
set "number=%number%%digit%"
set "size=%size:~1%"
goto next_digit
:read_unit
if "%size:~0,1%"==" " set "size=%size:~1%"
if not defined number exit /b
rem A leading zero would make it octal, and more digits would overflow.
if "%number:~0,1%"=="0" exit /b
if not "%number:~6%"=="" exit /b
for %%u in (m mb mi mib) do if /i "%size%"=="%%u#" set "memory=%number%"
for %%u in (g gb gi gib) do if /i "%size%"=="%%u#" set /a "memory=number * 1024"
exit /b

rem Adds each option whose name the user has not set.
:add
if "%~1"=="" exit /b
for /f "delims==" %%n in ("%~1") do set "name=%%n"
if "%name:~0,4%"=="-XX:" set "name=%name:~4%"
if "%name:~0,1%"=="+" set "name=%name:~1%"
if "%name:~0,1%"=="-" set "name=%name:~1%"
call :find_given %name%
if not defined is_given set "options=%options% %~1"
shift
goto add

rem Defines is_given if the user's options contain one of the arguments.
:find_given
set "is_given="
:next_given
if "%~1"=="" exit /b
call set "rest=%%given:%~1=%%"
if not "%rest%"=="%given%" set "is_given=yes"
shift
goto next_given
