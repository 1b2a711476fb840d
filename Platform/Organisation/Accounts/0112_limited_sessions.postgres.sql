create trigger session_shortened after update of expires_at on session
for each row when (new.expires_at < old.expires_at) execute function session_ended();

create function password_doubted() returns trigger language plpgsql as $doubted$
begin
    insert into ended_session (id) select id from session where member = old.member
    on conflict (id) do update set noticed_at = null;
    return null;
end $doubted$;

create trigger password_doubted after update of must_change on credential
for each row when (new.must_change > old.must_change) execute function password_doubted();

alter table session enable always trigger session_shortened;
alter table credential enable always trigger password_doubted;
