-- The latest error of each code that a provider gave, for operators. It names no person.
create table provider_error (
    provider_use ctext not null,
    code ctext not null,
    kind ctext not null,
    use_zh text not null,
    use_en text not null,
    zh text not null,
    en text not null,
    request_id ctext not null,
    times bigint not null,
    at bigint not null,
    -- When a call for the same use worked again.
    ended_at bigint,
    primary key (provider_use, code)
);
