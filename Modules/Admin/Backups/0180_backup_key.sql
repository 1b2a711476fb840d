-- At most one row, which no backup holds: the key that has been saved, so that losing hub.key changes nothing. On PostgreSQL
-- it is there from the first start, because the nodes share no folder.
create table backup_key (
    id bigint not null primary key,
    secret ctext not null
);
