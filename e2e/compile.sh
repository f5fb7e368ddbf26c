# Sourced by the programs in this directory, which run without Maven and without the test kit.

root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
packages=$root/e2e/src/test/java/dev/stator/e2e
more_jars=()     # are copied beside the classes
more_classpath=  # is needed only to compile
for_java_17=()   # are the sources whose classes also run in Cassandra's JVM
trap 'rm -rf "${draft:-}"' EXIT

# compile NAME SOURCES... sets "built" to a directory with the classes and their jars. Each version of the sources and
# the client has its own, so a build does not disturb a run.
compile() {
  local name=$1 version stamp=$root/cli/target/stator.built
  shift
  version=$(cd "$root" && find "$@" {ring,client}/src/main -type f | sort | xargs -d '\n' cat | cksum)
  built=$root/e2e/target/$name/${version%% *}
  if [ -d "$built" ]; then return; fi
  # These programs need only the client, so a change to the node is no reason to build.
  if [ ! -f "$stamp" ] || [ -n "$(find "$root"/{ring,client}/src/main -newer "$stamp" -print -quit)" ]; then
    "$root/stator" --help >/dev/null
  fi
  echo "$name: compiling ..." >&2
  mkdir -p "${built%/*}"
  draft=$(mktemp -d "$built.XXXXXX")
  cp "$root"/cli/target/lib/{stator-client,stator-ring,netty,jackson,HdrHistogram,picocli,jspecify,slf4j}-*.jar \
    "${more_jars[@]}" "$draft"
  local javac=("${bin}javac" -J-XX:TieredStopAtLevel=1 -proc:none -cp "$draft:$draft/*$more_classpath" -d "$draft")
  find "$@" -name '*.java' ! -name '*Test.java' ! -name '*IT.java' -exec "${javac[@]}" {} +
  [ ${#for_java_17[@]} -eq 0 ] || "${javac[@]}" --release 17 "${for_java_17[@]}"
  mv -T "$draft" "$built" 2>/dev/null || rm -rf "$draft" # another run was first
}
