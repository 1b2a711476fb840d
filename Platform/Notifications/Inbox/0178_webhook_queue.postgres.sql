alter table webhook_call add column until bigint;

create or replace function webhook_tell() returns trigger language plpgsql as $tell$
begin
    insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
    select replace(gen_random_uuid()::text, '-', ''), w.id, tg_argv[0], to_jsonb(new) ->> tg_argv[1],
        (to_jsonb(new) ->> tg_argv[2])::bigint, 0, (to_jsonb(new) ->> tg_argv[2])::bigint
    from webhook w;
    return null;
end $tell$;

-- Nothing was kept for the webhooks that are paused now.
insert into webhook_call (id, webhook, kind, subject, at, until, tries, next_at)
select replace(gen_random_uuid()::text, '-', ''), id, 'events.missed', id, paused_at, cast(extract(epoch from now()) * 1000 as bigint), 0, paused_at from webhook where paused_at is not null;
