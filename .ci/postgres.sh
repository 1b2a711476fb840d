# One PostgreSQL for all suites of .ci/test. Needs work, say and tools.sh.
# shellcheck shell=bash
: "${work:?}"
postgres=

as_postgres() { if [[ $(id -u) == 0 ]]; then runuser -u postgres -- "$@"; else "$@"; fi; }

start_postgres() {
  local bin
  bin=$(find_postgres)
  [[ -n $bin ]] || return 0
  chmod 711 "$work"
  mkdir "$work/pg"
  [[ $(id -u) == 0 ]] && chown postgres "$work/pg"
  # Durability is not what these tests ask of the disk: a server that is killed, not a machine, is their fault.
  if as_postgres "$bin/initdb" -D "$work/pg" -U hub -A trust -E UTF8 --no-locale --no-sync >"$work/initdb.log" 2>&1 &&
    postgres=$bin && as_postgres "$bin/pg_ctl" -D "$work/pg" -w -t 30 -l "$work/pg/server.log" \
      -o "-p 5432 -c listen_addresses='' -c unix_socket_directories='$work/pg' -c fsync=off -c full_page_writes=off -c wal_level=minimal -c max_wal_senders=0 -c max_connections=300" \
      start >"$work/start.log" 2>&1; then
    export HUB_TEST_POSTGRES="Host=$work/pg;Port=5432;Username=hub;Database=postgres"
  else
    say 'PostgreSQL did not start'
    tail -n 3 "$work"/*.log >&2
  fi
}

tell_postgres_time() {
  [[ -n $postgres && -d /proc/self ]] || return 0
  say "PostgreSQL: $(awk '{ printf "%.0f", ($14 + $15 + $16 + $17) / 100 }' "/proc/$(head -n 1 "$work/pg/postmaster.pid")/stat") s of processor time"
}

stop_postgres() {
  [[ -z $postgres ]] || as_postgres "$postgres/pg_ctl" -D "$work/pg" -m immediate -w stop >/dev/null 2>&1
}
