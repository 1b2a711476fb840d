-- They call convert_to, which is only stable. A function that claims more than its body holds is not inlined, and each
-- call then starts a query of its own.
alter function audit_field stable;
alter function audit_digest stable;
alter function audit_hash stable;

-- Appends entries in the order of the arrays. Only the hashes are made one by one: the head is read and moved once, and
-- the rows go in with one statement. Plans made for the arrays at hand would cost more than they save.
create function audit_link(moments bigint[], actors text[], actions text[], subjects text[], details text[]) returns void
language plpgsql set plan_cache_mode = force_generic_plan as $link$
declare
    head bigint;
    seal text;
    places text[];
    salts text[];
    digests text[];
    seals text[];
begin
    places := array(
        select coalesce(
            (select node from gathering where id = f.subject),
            (select id from node where id = f.subject),
            (select node from consultation where id = f.subject),
            (select node from member where id = f.subject),
            (select node from member where id = f.actor),
            '')
        from unnest(actors, subjects) with ordinality as f (actor, subject, n) order by n);
    select id, hash into head, seal from audit_head for update;
    for n in 1 .. cardinality(moments) loop
        salts[n] := encode(uuid_send(gen_random_uuid()), 'hex');
        digests[n] := audit_digest(salts[n], actors[n], subjects[n], details[n]);
        seal := audit_hash(seal, head + n, moments[n], actions[n], places[n], digests[n]);
        seals[n] := seal;
    end loop;
    insert into audit (at, actor, action, subject, detail, place, salt, digest, hash, id)
    select at, actor, action, subject, detail, place, salt, digest, hash, head + n
    from unnest(moments, actors, actions, subjects, details, places, salts, digests, seals)
        with ordinality as f (at, actor, action, subject, detail, place, salt, digest, hash, n);
    update audit_head set id = head + cardinality(moments), hash = seal;
end $link$;

-- Single entries, and all those of the release before, still come through the view.
create or replace function audit_append() returns trigger language plpgsql as $append$
begin
    perform audit_link(array[new.at], array[new.actor::text], array[new.action::text], array[new.subject::text], array[new.detail::text]);
    return new;
end $append$;
