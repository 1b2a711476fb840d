-- What webhooks tell is written with its cause, by the database itself: no feature knows of them. Arguments: the kind, and
-- the columns with the id and the moment.
create function webhook_tell() returns trigger language plpgsql as $tell$
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select replace(gen_random_uuid()::text, '-', ''), w.id, tg_argv[0], to_jsonb(new) ->> tg_argv[1],
        (to_jsonb(new) ->> tg_argv[2])::bigint, 0, (to_jsonb(new) ->> tg_argv[2])::bigint
    from webhook w where w.paused_at is null;
    return null;
end $tell$;

create trigger webhook_opened after update of state on gathering for each row
    when (old.state = 'Planned' and new.state = 'Open') execute function webhook_tell('gathering.opened', 'id', 'opened_at');
create trigger webhook_closed after update of state on gathering for each row
    when (old.state = 'Open' and new.state = 'Closed') execute function webhook_tell('gathering.closed', 'id', 'closed_at');
create trigger webhook_signed after insert or update of signed_at on minutes for each row
    when (new.signed_at is not null) execute function webhook_tell('minutes.signed', 'gathering', 'signed_at');
create trigger webhook_transfer after update of state on transfer for each row
    when (new.state <> old.state) execute function webhook_tell('transfer.changed', 'id', 'since');
create trigger webhook_member after insert on organisation_change for each row
    when (new.kind = 'Standing') execute function webhook_tell('membership.changed', 'subject', 'at');
