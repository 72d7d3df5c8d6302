# Sourced by the ./braid launcher in a checkout. Finds a JDK, and builds the command on first use or when a source file has changed.
# Sets `java`, `modules`, `trace`, `cluster`, `cache`, `cluster_cache` and `cache_size`.

min_jdk_major=25
app=$home/cli/braid-cli/target/app
built=$home/cli/braid-cli/target/app.built
trace=$home/cli/braid-cli-otlp/target/lib
cluster=$home/cli/braid-cli-cluster/target/lib
modules=(-p "$app")

# Sets `major` and `runtime` to the major and full version of the JDK in $1, without starting it. `major` is 0 if $1 is not a JDK.
version_of() {
  major=0
  runtime=
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return
  local line
  while IFS= read -r line; do
    if [[ $line =~ ^JAVA_RUNTIME_VERSION=\"?([^\"]*) ]]; then runtime=${BASH_REMATCH[1]}; fi
    if [[ $line =~ ^JAVA_VERSION=\"?([0-9]+) ]]; then major=${BASH_REMATCH[1]}; fi
  done <"$1/release"
}

# Sets `jdk` to the first JDK that is new enough. Searches BRAID_JAVA_HOME, JAVA_HOME, PATH, and then the usual installation directories.
find_jdk() {
  local candidate on_path
  for candidate in "${BRAID_JAVA_HOME:-}" "${JAVA_HOME:-}"; do
    if [ -n "$candidate" ]; then
      version_of "$candidate"
      [ "$major" -ge $min_jdk_major ] && jdk=$candidate && return
    fi
  done
  if on_path=$(type -P java); then
    while [ -L "$on_path" ]; do on_path=$(readlink -f "$on_path"); done
    candidate=${on_path%/bin/java}
    version_of "$candidate"
    [ "$major" -ge $min_jdk_major ] && jdk=$candidate && return
  fi
  for candidate in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/*jdk* /opt/java/* "${HOME:-}"/.sdkman/candidates/java/* \
    "${HOME:-}"/.jdks/*; do
    version_of "$candidate"
    [ "$major" -ge $min_jdk_major ] && jdk=$candidate && return
  done
  die "JDK $min_jdk_major or newer is required, but none was found in BRAID_JAVA_HOME, JAVA_HOME, PATH" \
    "or the usual directories (/usr/lib/jvm, /opt, ~/.sdkman, ~/.jdks, …). Install one, or set its location:" \
    "  export BRAID_JAVA_HOME=/path/to/a/jdk-$min_jdk_major"
}

# Succeeds if the Maven build that ran --prepare is still running. Maven tests the command before building the tracing and cluster modules.
is_being_built() {
  local maven
  read -r maven <"$built" && [ -d "/proc/$maven" ]
}

# Succeeds if the build is up to date. The same find call also sets `cache_size`, which saves a process at startup.
is_built() {
  [ -e "$built" ] && { [[ -d $trace && -d $cluster ]] || is_being_built; } || return
  local files=("$home"/{,cli/}pom.xml) found
  files+=("$home"/{braid-{core,view,opentelemetry,hazelcast},cli/braid-cli{,-otlp,-cluster}}/{pom.xml,src/main})
  [ ! -e "$cache" ] || files=("$cache" "${files[@]}")
  found=$(find "${files[@]}" -name '*.aot' -printf '%s ' -o -newer "$built" -printf changed -quit)
  cache_size=${found%%[^0-9]*}
  [[ $found != *changed ]]
}

build() {
  type -P mvn >/dev/null || die "the command must be built first, but Maven (mvn) is not on the PATH; install Maven 3.10 or newer"
  { mkdir -p "$home/cli/braid-cli/target" && exec {lock}>"$home/cli/braid-cli/target/build.lock"; } 2>/dev/null ||
    die "cannot build the command: $home/cli/braid-cli/target is not writable; as a user with write access, run: $self --version"
  if type -P flock >/dev/null; then
    flock "$lock"
    if is_built; then # another launcher built the command while this one waited for the lock
      exec {lock}>&-
      return
    fi
  fi
  printf 'braid: building the command first, which takes about a minute …\n' >&2
  local log=$home/cli/braid-cli/target/build.log
  # The same JDK builds and runs the command.
  if ! (cd "$home" && LC_ALL=C.UTF-8 JAVA_HOME=$jdk mvn -B -q package -Donly=command -pl :braid-cli-otlp,:braid-cli-cluster -am \
    --toolchains cli/braid-cli/src/launcher/toolchains.xml </dev/null >"$log" 2>&1 {lock}>&-); then
    cat "$log" >&2
    die "the build failed; see Maven's output above or in $log"
  fi
  rm -rf "${cache%/*}"
  cache_size=
  : >"$built"
  exec {lock}>&-
}

find_jdk
[[ $jdk = /* ]] || jdk=$PWD/$jdk
# Other scripts in this repository use --jdk to locate the JDK.
if [ "${1:-}" = --jdk ]; then
  printf '%s\n' "$jdk"
  exit
fi
java=$jdk/bin/java
# A cache works only with the JDK build that created it.
cache=$home/cli/braid-cli/target/cache/$runtime${jdk//\//_}.aot
cluster_cache=${cache%/*}/cluster/${cache##*/}

# Maven passes --prepare after building the jars, to create a fresh cache.
if [ "${1:-}" = --prepare ]; then
  rm -rf "${cache%/*}"
  echo "$PPID" >"$built"
  set -- --version
fi

is_built || build
for jar in "$app"/*.jar; do
  if [ "$jar" -nt "$cache" ] && [ -e "$cache" ]; then # the cache is from an earlier build
    rm -f "$cache"
    cache_size=
  fi
  if [ -e "$cluster_cache" ] && [ "$jar" -nt "$cluster_cache" ]; then
    rm -f "$cluster_cache"
  fi
done
