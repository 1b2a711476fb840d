-- What was said and published, by keys: the pairs of neighbouring characters, and where it stands. The ids go by time,
-- so the newest is found first. Nothing is deleted: whoever finds something reads there how it stands now.
create table search_text (
    id bigint not null primary key,
    place ctext not null,
    seq bigint not null,
    keys integer[] not null
);
create index search_text_keys on search_text using gin (keys);

-- Planned anew each time: how to look depends on how common the keys are, which a plan that is kept does not know.
create function search_find (wanted integer[], places integer[], before bigint, most bigint) returns table (id bigint, place ctext, seq bigint)
language plpgsql stable as $$
begin
    return query execute
        'select id, place, seq from search_text where keys @> $1 and keys && $2 and id < $3 order by id desc limit $4'
        using wanted, places, before, most;
end
$$;
