-- What webhooks tell is written with its cause, by the database itself: no feature knows of them.
create trigger webhook_opened after update of state on gathering when old.state = 'Planned' and new.state = 'Open'
begin
    insert into webhook_call select lower(hex(randomblob(16))), id, 'gathering.opened', new.id, new.opened_at, 0, new.opened_at from webhook where paused_at is null;
end;
create trigger webhook_closed after update of state on gathering when old.state = 'Open' and new.state = 'Closed'
begin
    insert into webhook_call select lower(hex(randomblob(16))), id, 'gathering.closed', new.id, new.closed_at, 0, new.closed_at from webhook where paused_at is null;
end;
create trigger webhook_signed after update of signed_at on minutes when new.signed_at is not null
begin
    insert into webhook_call select lower(hex(randomblob(16))), id, 'minutes.signed', new.gathering, new.signed_at, 0, new.signed_at from webhook where paused_at is null;
end;
create trigger webhook_amended after insert on minutes when new.signed_at is not null
begin
    insert into webhook_call select lower(hex(randomblob(16))), id, 'minutes.signed', new.gathering, new.signed_at, 0, new.signed_at from webhook where paused_at is null;
end;
create trigger webhook_transfer after update of state on transfer when new.state <> old.state
begin
    insert into webhook_call select lower(hex(randomblob(16))), id, 'transfer.changed', new.id, new.since, 0, new.since from webhook where paused_at is null;
end;
create trigger webhook_member after insert on organisation_change when new.kind = 'Standing'
begin
    insert into webhook_call select lower(hex(randomblob(16))), id, 'membership.changed', new.subject, new.at, 0, new.at from webhook where paused_at is null;
end;
