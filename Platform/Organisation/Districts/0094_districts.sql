-- A very large tree, cut into parts that are quick to count. All of it can be worked out again from the facts.
create table district (
    path ctext not null primary key,
    -- 1: the node's subtree is cut further, and this district is the node alone.
    alone bigint not null,
    -- When it was last noticed that something happened here.
    touched_at bigint not null
);

create table district_tally (
    name ctext not null,
    path ctext not null,
    body text not null,
    at bigint not null,
    primary key (name, path)
);

-- How far the records of what happened have been read. -1: the tree has yet to be cut.
create table district_run (
    one bigint primary key check (one = 1),
    entry bigint not null,
    seq bigint not null,
    at bigint not null
);

insert into district_run (one, entry, seq, at) values (1, 0, -1, 0);

alter table duty_book add column reckoned_at bigint not null default 0;
create index duty_book_reckoned on duty_book (reckoned_at);
create index transfer_letter_issued on transfer (issued_at, id) where issued_at is not null and received_at is null;
