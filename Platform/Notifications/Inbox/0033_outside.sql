-- Programs outside that are told what happens. While one is paused nothing is kept for it.
create table webhook (
    id ctext not null primary key,
    url ctext not null,
    secret ctext not null,
    at bigint not null,
    paused_at bigint
);

-- Calls that are still to be made.
create table webhook_call (
    id ctext not null primary key,
    webhook ctext not null,
    kind ctext not null,
    subject ctext not null,
    at bigint not null,
    tries bigint not null,
    next_at bigint not null
);
create index webhook_call_next on webhook_call (next_at);

-- How a channel did, minute by minute.
create table channel_minute (
    channel ctext not null,
    at bigint not null,
    tried bigint not null,
    failed bigint not null,
    -- What the provider said last, for operators.
    why ctext not null,
    primary key (channel, at)
);

-- Why a summons rings at night, too; empty: it does not.
alter table gathering add column emergency ctext not null default '';

-- The member wants messages here although the employer may look on.
alter table contact add column chosen bigint not null default 0;
