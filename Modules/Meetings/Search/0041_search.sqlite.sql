-- What was said and published, by keys: the pairs of neighbouring characters, and where it stands. The ids go by time,
-- so the newest is found first. Nothing is deleted: whoever finds something reads there how it stands now.
create table search_text (
    id integer not null primary key,
    place ctext not null,
    seq bigint not null
);
create virtual table search_keys using fts5 (keys, content = '', contentless_delete = 1, detail = none, tokenize = 'ascii');
