-- How far the index has followed each log; of 'study', which change that readers see.
create table search_place (
    id ctext not null primary key,
    seq bigint not null
);
insert into search_place (id, seq) values ('study', 0);
