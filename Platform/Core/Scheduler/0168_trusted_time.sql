-- One row: the time as the hub believes it. It follows the clock, and goes on by itself while the clock is doubted.
create table trusted_time (
    id bigint not null primary key,
    at bigint
);
insert into trusted_time (id) values (1);

-- Spans that a clock showed while it was behind. What is dated within one may be as young as true_at.
create table misdated_span (
    since bigint not null primary key,
    until bigint not null,
    true_at bigint not null
);

-- What the hub deletes by itself, by kind.
create table deletion (
    kind ctext not null primary key,
    -- The last run.
    at bigint not null,
    -- The most that has gone in a day without a confirmation.
    most bigint not null default 0,
    -- Waits for an operator.
    held bigint not null default 0,
    -- Confirmed, and not yet gone.
    allowed bigint not null default 0
);

-- On SQLite: files whose upload the hub has deleted. Any other file without an upload is one that this database never knew.
create table deleted_media (
    sha256 ctext not null primary key
);
