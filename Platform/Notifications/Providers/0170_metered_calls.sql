-- Hub's calls that count against a provider's monthly quota.
create table metered_calls (
    channel ctext not null,
    -- yyyy-MM, in the hub's calendar.
    month ctext not null,
    calls bigint not null,
    primary key (channel, month)
);
