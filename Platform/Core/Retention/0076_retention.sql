-- How long a kind of data is kept, where an operator has changed the default.
create table retention_policy (
    kind ctext not null primary key,
    days bigint not null,
    reason ctext not null,
    at bigint not null
);

-- Runs of the daily job that came to their end.
create table retention_run (
    day ctext not null primary key,
    ended_at bigint not null,
    deleted bigint not null
);

-- Up to which member the gathering's attendance has been reduced to totals; null: it is as it was recorded.
alter table gathering add column folded_to ctext;
