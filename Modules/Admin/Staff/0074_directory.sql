-- Each reading of the company's directory: counts, never names.
create table directory_run (
    id ctext not null primary key,
    at bigint not null,
    state ctext not null,
    -- 1 while it waits or runs, so that there is one at a time.
    busy bigint unique,
    -- So many may be gone in it, because an operator has said that they are.
    allowed bigint not null,
    entries bigint not null default 0,
    people bigint not null default 0,
    gone bigint not null default 0,
    leavers bigint not null default 0,
    linked bigint not null default 0,
    fault ctext
);
create index directory_run_at on directory_run (at);

-- Members whom the last complete run found gone or disabled. After the second such run they have left.
create table leaver (
    member ctext not null primary key,
    -- An operator has confirmed it.
    accepted bigint not null,
    left_at bigint,
    -- Where their relation was then, and when an officer said that it stays there.
    node ctext,
    kept_at bigint
);
