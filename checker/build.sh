# shellcheck shell=bash disable=SC2154
# Builds what is missing or out of date in a clone. The launcher `tern` sources this file, and supplies `home`, `jdk`,
# `fail` and `run`. A distribution has no such file.

# The artifacts that Tern runs from.
parts=("$home"/{kernel,checker/{runtime,engine,tla,examples,binding,ceph,lab,cli,tools}})
spark=$home/checker/spark/target

# Builds the target $1, which is tern, page or spark, unless it is up to date. The functions below read these variables:
# a build that succeeds writes `stamp` last, and `inputs` tells `find` what to compare with it, besides Tern's sources.
build() {
  local target=$1 stamp inputs goals outputs=() title note='' subject log=$home/checker/target/$1.log
  # The other targets do not compile Tern again, since it is running.
  local partial=(-am -Dmaven.compiler.useIncrementalCompilation=false)
  case $target in
    tern)
      # Tern runs without its jars, but `mvn verify` would take new jars for a change, and compile everything again.
      stamp=$home/checker/target/.built inputs=("${parts[@]/%//pom.xml}") goals=(-Dmaven.source.skip package)
      title=Tern subject='the build' log=$home/checker/target/build.log
      ;;
    page)
      stamp=$home/checker/page/target/page/tern.html outputs=("$home"/checker/page/target/{classes,page})
      inputs=("$home"/{spec,docs/glossary.md,checker/page/{pom.xml,src/main}} -type f)
      goals=(-Pdistribution -Dpage.minify=false -pl checker/page "${partial[@]}" process-classes)
      title='the page' note='this can take minutes' subject='the build of the page'
      ;;
    spark)
      stamp=$spark/.built outputs=("$spark"/{.built,classes,home/jars})
      inputs=("$home"/{spec,checker/spark/{pom.xml,src/main}} -type f)
      goals=(-Pspark -pl checker/spark "${partial[@]}" -Dmaven.source.skip package)
      title='Tern for Spark' note='the first build downloads 220 MB' subject='the build for Spark'
      ;;
  esac
  ! is_stale || with_lock rebuild
}

rebuild() {
  local sum
  is_stale || return 0 # another process may have built it meanwhile
  if [[ $target == tern ]] && is_whole && ! has_foreign_classes && recompile; then
    stamp_tern
    return
  fi
  command -v mvn >/dev/null || fail "Maven is missing: install 3.10 or later, from https://maven.apache.org, to build $title"
  printf 'building %s (%s) ...\n' "$title" "${note:-$(reason)}" >&2
  if [[ $target == tern ]]; then
    discard_tern
  else
    rm -rf "${outputs[@]}"
    sum=$(sum_of_inputs)
  fi
  run maven_with_time || fail "$subject failed, see $log: $(complaint)"
  case $target in
    tern) stamp_tern ;;
    spark) touch "$stamp" ;;
  esac
  [[ $target == tern ]] || echo "$sum" >"$home/checker/target/$target.sources"
}

# Notes the time and the sources with which a build begins, so that a source that changes meanwhile counts as newer.
note_sources() {
  touch "$stamp.now"
  find_sources -exec cksum {} + >"$stamp.now.sources"
}

stamp_tern() {
  sum_of_build >"$stamp.sum"
  mv "$stamp.now.sources" "$stamp.sources"
  mv "$stamp.now" "$stamp"
}

# Applies the arguments of `find` to Tern's poms and sources, by their paths in the clone, and not to an editor's backups.
find_sources() {
  local folders=("${parts[@]#"$home"/}")
  (cd "$home" && find -L pom.xml "${folders[@]/%//pom.xml}" "${folders[@]/%//src/main}" -type f ! -name '.*' ! -name '*~' "$@")
}

# Lists the sources that are new, gone, edited or touched since the last build. A file that was moved keeps its time.
changed_sources() {
  { sort "$stamp.sources" "$stamp.now.sources" | uniq -u | cut -d' ' -f3- && find_sources -newer "$stamp"; } | sort -u
}

# Whether something else has compiled a class since the last build, such as Maven on one module.
has_foreign_classes() {
  [[ ! -f $stamp.sources || -n $(find "${parts[@]/%//target/classes}" -name '*.class' -newer "$stamp.sum" -print -quit 2>/dev/null) ]]
}

# Compiles only the changed Java files. Returns 1 if other classes may depend on the change, so that Maven must build.
recompile() {
  local changed status=0
  { note_sources && changed=$(changed_sources); } || return 1
  [[ -n $changed ]] || return 0
  [[ -d $home/checker/target/processors ]] || return 1
  run compile_alone "$changed" || status=$?
  ((status != 2)) || fail "$subject failed, see $log: $(grep -m1 -F ': error: ' "$log")"
  ((status == 0))
}

compile_alone() {
  cd "$home" && exec "$jdk/bin/java" -XX:TieredStopAtLevel=1 -Duser.language=en --sun-misc-unsafe-memory-access=allow \
    -cp checker/tools/target/classes tern.tools.Recompile "$stamp" "$1" "${parts[@]#"$home"/}" >"$log" 2>&1
}

# Whether a source has changed since the last build, or that build is not whole. A file that `cp -p` has replaced keeps
# an old time, so the checksums decide. They are unknown for a build by Maven alone, but then the inode's time tells.
is_stale() {
  local sums=$home/checker/target/$target.sources
  if has_input -newer || ! is_whole; then
    return 0
  elif [[ $target == tern ]]; then
    [[ $(find_sources -exec cksum {} + | sort) != "$(sort "$stamp.sources" 2>&1)" ]] || { has_input -cnewer && has_foreign_classes; }
  elif [[ $sums -ot $stamp ]]; then
    has_input -cnewer
  else
    [[ $(sum_of_inputs) != "$(<"$sums")" ]]
  fi
}

# Whether the test $1 of `find` holds between an input and the stamp.
has_input() {
  [[ -n $(find "$home/pom.xml" "${parts[@]/%//src/main}" "${inputs[@]}" "$1" "$stamp" -print -quit 2>&1) ]]
}

sum_of_inputs() {
  { find_sources -exec cksum {} + && (cd "$home" && find "${inputs[@]#"$home"/}" -exec cksum {} +); } | sort | cksum
}

# Whether all that the last build made is there still.
is_whole() {
  case $target in
    tern) [[ -f $stamp && -f $stamp.sum && $(sum_of_build) == "$(<"$stamp.sum")" ]] ;;
    spark) [[ -f $spark/tern-spark.jar && -d $spark/home/jars ]] ;;
  esac
}

# A sum over the names and sizes of all files that Tern runs from: it tells whether a build was cut off.
sum_of_build() {
  local folders=("${parts[@]/%//target/classes}")
  (cd "$home" || exit; find "${folders[@]#"$home"/}" checker/target/lib -type f -exec wc -c {} + 2>/dev/null || true) |
    LC_ALL=C sort | cksum
}

# Says why Tern itself is built.
reason() {
  if [[ ! -d $home/checker/target/lib || (! -f $stamp.sum && ! -f $stamp.now) ]]; then
    echo 'first use'
  else
    is_whole && echo 'sources changed' || echo 'the last build is not whole'
  fi
}

# Maven takes what is there for good: half a class or jar, and jars of another version, must not stay behind.
discard_tern() {
  local file module
  note_sources
  if is_whole && ! has_foreign_classes; then
    changed_sources | while IFS= read -r file; do
      [[ $file != */src/main/* ]] || rm -rf "$home/${file%%/src/main/*}"/target/{classes,*.jar}
      [[ $file != *pom.xml ]] || rm -rf "$home/checker/target/lib"
    done
  else
    for module in "${parts[@]}" "$home"/checker/{jqwik,assignments}; do
      rm -rf "$module"/target/{classes,*.jar}
    done
    rm -rf "$home/checker/target/lib"
  fi
  rm -rf "$stamp" "$home/checker/target/processors"
}

maven() {
  JAVA_HOME=$jdk exec mvn -B -q -Dstyle.color=never -Dquick -f "$home/pom.xml" "${goals[@]}" >"$log" 2>&1
}

# Runs Maven. On a terminal, it shows the seconds that have passed, as Maven itself is silent.
maven_with_time() {
  [[ -t 2 && ${TERM-dumb} != dumb ]] || maven
  local pid start=$SECONDS
  maven &
  pid=$!
  trap 'kill "$pid"; wait "$pid"; exit 2' HUP INT TERM
  while kill -0 "$pid" 2>/dev/null; do
    printf '\r%s s' $((SECONDS - start)) >&2
    sleep 0.5
  done
  printf '\r\033[K' >&2
  wait "$pid"
}

# The line of Maven's log that tells what is wrong.
complaint() {
  grep -m1 -E '^\[(ERROR|WARNING)\] .*\.java:' "$log" || grep -m1 -F '[FATAL]' "$log" || grep -m1 -F '[ERROR]' "$log" ||
    grep . "$log" | tail -n 1 || echo 'it is empty, is the disk full?'
}

# Runs the function $1 under a lock, so that two first uses at the same time do not meet. The lock is free once the
# launcher and its Maven have ended, even by `kill -9`. Without flock, as on macOS, there is no lock.
with_lock() {
  local folder=$home/checker/target lock=$home/checker/target/build.lock
  { mkdir -p "$folder" && [[ -w $folder ]] && : >>"$lock"; } 2>/dev/null ||
    fail "cannot write to $folder, where Tern is to be built"
  exec 9>"$lock"
  if command -v flock >/dev/null; then run flock 9; fi
  "$1"
  exec 9>&-
}
