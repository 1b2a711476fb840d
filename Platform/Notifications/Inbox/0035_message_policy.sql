-- What messages outside the hub may do. Each decision is a version of its own; of those that have begun the last one holds.
create table message_policy (
    version bigint not null primary key,
    -- Messengers name the kind and the topic.
    topic bigint not null,
    -- So many messages a day about what members founded.
    founded bigint not null,
    -- So many SMS a day; null: as many as the operator's setting allows.
    sms bigint,
    reason ctext not null,
    source ctext not null,
    since bigint not null,
    decided_by ctext not null,
    at bigint not null
);
