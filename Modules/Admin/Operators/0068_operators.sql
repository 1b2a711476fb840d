-- IT staff, who are on no roster. One who was removed keeps the row, so that the audit can still name them.
create table operator (
    id ctext not null primary key,
    name ctext not null unique,
    -- Names of Duty, with spaces. Empty once removed.
    duties ctext not null,
    -- Of the password or, while code_until is set, of the code for the first sign-in.
    hash ctext not null,
    code_until bigint,
    totp_secret ctext not null,
    -- The last step whose code was used.
    totp_step bigint not null
);

create table operator_session (
    id ctext not null primary key,
    operator ctext not null references operator (id),
    opened_at bigint not null,
    seen_at bigint not null
);

-- Where alarms and test messages reach an operator.
create table operator_address (
    operator ctext not null references operator (id),
    channel ctext not null,
    address ctext not null,
    primary key (operator, channel)
);

-- 三员分立: while this row exists, nobody holds two duties.
create table operator_separation (
    since bigint not null primary key
);

-- Who has been told of a trouble that still lasts.
create table alarm (
    trouble ctext not null,
    operator ctext not null,
    primary key (trouble, operator)
);

-- An operator has locked the account: no session opens.
alter table credential add column locked_at bigint;
