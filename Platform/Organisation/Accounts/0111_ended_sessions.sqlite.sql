create table ended_session (
    id ctext not null primary key,
    noticed_at bigint
);
create trigger session_ended after delete on session
begin
    insert or replace into ended_session (id) values (old.id);
end;
