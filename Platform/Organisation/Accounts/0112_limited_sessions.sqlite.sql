create trigger session_shortened after update of expires_at on session when new.expires_at < old.expires_at
begin
    insert into ended_session (id) values (old.id) on conflict (id) do update set noticed_at = null;
end;
create trigger password_doubted after update of must_change on credential when new.must_change > old.must_change
begin
    insert into ended_session (id) select id from session where member = old.member
    on conflict (id) do update set noticed_at = null;
end;
