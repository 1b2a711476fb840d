create table ended_session (
    id ctext not null primary key,
    noticed_at bigint
);
create function session_ended() returns trigger language plpgsql as $ended$
begin
    if tg_op = 'TRUNCATE' then
        insert into ended_session (id) select id from session on conflict (id) do update set noticed_at = null;
    else
        insert into ended_session (id) values (old.id) on conflict (id) do update set noticed_at = null;
    end if;
    return null;
end $ended$;

create trigger session_ended after delete on session for each row execute function session_ended();
create trigger sessions_ended before truncate on session for each statement execute function session_ended();

-- Also for replication and maintenance, which skip ordinary triggers.
alter table session enable always trigger session_ended, enable always trigger sessions_ended;
