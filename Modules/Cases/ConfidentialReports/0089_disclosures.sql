-- A reader's key pair. The private half is here twice: sealed by the passphrase, and by the recovery code.
create table disclosure_reader (
    member ctext not null primary key references member (id),
    public_key bytea not null,
    salt bytea not null,
    iterations bigint not null,
    passphrase_secret bytea not null,
    recovery_seal bytea not null
);

-- An unlocked private key, sealed by a token that only the reader's open page has.
create table disclosure_session (
    session ctext not null primary key,
    seal bytea not null,
    until bigint not null
);

-- When reports reach their desks next. It moves on every hour, whether or not any wait.
create table disclosure_round (
    id bigint not null primary key,
    next bigint not null
);
insert into disclosure_round (id, next) values (1, 0);

-- All that remains of destroyed reports.
create table disclosure_quarter (
    quarter ctext not null primary key,
    destroyed bigint not null
);

create table disclosure_policy (
    version bigint not null primary key,
    hours bigint not null,
    years bigint not null,
    reason ctext not null,
    source ctext not null,
    since ctext not null
);

create index disclosure_key_member on disclosure_key (member);
create index disclosure_picture_disclosure on disclosure_picture (disclosure);
