-- A member's authenticator app. Only codes of later steps are taken, so each works once.
create table authenticator (
    member ctext not null primary key,
    secret ctext not null,
    step bigint not null,
    at bigint not null,
    -- Wrong codes in a row, and when the next may be tried.
    failures bigint not null default 0,
    next_at bigint not null default 0
);

-- A passkey works only at the host that it was made for.
create table passkey (
    id ctext not null primary key,
    member ctext not null,
    host ctext not null,
    public_key ctext not null,
    counter bigint not null,
    name ctext not null,
    at bigint not null
);
create index passkey_member on passkey (member);

create table recovery_code (
    member ctext not null,
    hash ctext not null,
    primary key (member, hash)
);

-- The key for an app, or the challenge for a passkey, while the member is setting it up.
create table factor_offer (
    member ctext not null primary key,
    secret ctext not null,
    until bigint not null
);

-- Sign-ins that wait for their second step. The id is the hash of a cookie.
create table half_sign_in (
    id ctext not null primary key,
    member ctext not null,
    hash ctext not null,
    device ctext not null,
    is_known bigint not null,
    provider ctext,
    links bigint not null,
    until bigint not null
);

-- From when on an officer who is responsible for many can do nothing without a second factor.
create table factor_duty (
    member ctext not null primary key,
    due_at bigint not null
);

-- When the password was last typed again in this session.
alter table session add column confirmed_at bigint;

alter table message_policy add column factor_over bigint not null default 1000;
