create table ended_session (
    id ctext not null primary key,
    noticed_at bigint
);
create function session_ended() returns trigger language plpgsql as $ended$
begin
    insert into ended_session (id) values (old.id) on conflict (id) do update set noticed_at = null;
    return null;
end $ended$;

create trigger session_ended after delete on session for each row execute function session_ended();
