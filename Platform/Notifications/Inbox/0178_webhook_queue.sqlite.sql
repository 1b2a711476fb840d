alter table webhook_call add column until bigint;

drop trigger webhook_opened;
drop trigger webhook_closed;
drop trigger webhook_signed;
drop trigger webhook_amended;
drop trigger webhook_transfer;
drop trigger webhook_member;

create trigger webhook_opened after update of state on gathering when old.state = 'Planned' and new.state = 'Open'
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select lower(hex(randomblob(16))), id, 'gathering.opened', new.id, new.opened_at, 0, new.opened_at from webhook;
end;
create trigger webhook_closed after update of state on gathering when old.state = 'Open' and new.state = 'Closed'
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select lower(hex(randomblob(16))), id, 'gathering.closed', new.id, new.closed_at, 0, new.closed_at from webhook;
end;
create trigger webhook_signed after update of signed_at on minutes when new.signed_at is not null
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select lower(hex(randomblob(16))), id, 'minutes.signed', new.gathering, new.signed_at, 0, new.signed_at from webhook;
end;
create trigger webhook_amended after insert on minutes when new.signed_at is not null
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select lower(hex(randomblob(16))), id, 'minutes.signed', new.gathering, new.signed_at, 0, new.signed_at from webhook;
end;
create trigger webhook_transfer after update of state on transfer when new.state <> old.state
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select lower(hex(randomblob(16))), id, 'transfer.changed', new.id, new.since, 0, new.since from webhook;
end;
create trigger webhook_member after insert on organisation_change when new.kind = 'Standing'
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select lower(hex(randomblob(16))), id, 'membership.changed', new.subject, new.at, 0, new.at from webhook;
end;

-- Nothing was kept for the webhooks that are paused now.
insert into webhook_call (id, webhook, kind, subject, at, until, tries, next_at)
select lower(hex(randomblob(16))), id, 'events.missed', id, paused_at, unixepoch() * 1000, 0, paused_at from webhook where paused_at is not null;
